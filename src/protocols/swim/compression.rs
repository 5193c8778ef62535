//! Estimates the size of a compressed push/pull.
//!
//! memberlist compresses streams with LZW (`util.go: compressPayload`), and the ratio is far from constant: a short
//! list barely shrinks, while a long one repeats its field names and tags. So this module writes out a typical list
//! and counts the codes that LZW emits for it.

use crate::dice::mix;

/// The longest list that is actually compressed. Longer ones are extrapolated: LZW resets its dictionary when it fills
/// up, so their size grows linearly.
const MAX_SAMPLE: u32 = 256;
/// Go's `compress/lzw` uses 256 literals, a clear code, an end code, and codes of at most 12 bits.
const FIRST_CODE: usize = 258;
const MAX_CODES: usize = 4_096;
/// Bytes of a name that are modeled as a numbered host name. The rest is modeled as a random suffix.
const HOST_NAME: usize = 12;
/// Bytes of the per-node UUID in Consul's and Nomad's tags. The other tags are modeled as identical on all nodes.
const NODE_ID: usize = 36;

/// The compressed size of a list, by its number of entries.
#[derive(Clone, Debug)]
pub struct CompressedList(Vec<u32>);

impl CompressedList {
    /// Measures memberlist's member list, for up to `nodes` members (`net.go: pushNodeState`).
    pub fn members(nodes: u32, name_bytes: u32, metadata_bytes: u32) -> Self {
        Self::measure(b"\x06\x83\xa4Join\xc2\xa5Nodes\x05\xacUserStateLen\x00", nodes, |lzw, node| {
            let tags = text(node, b"0123456789abcdef").take(NODE_ID).chain(text(0, b"abcdefghijklmnopqrstuvwxyz"));
            lzw.write(*b"\x87\xa4Addr\xa4");
            lzw.write(node.to_be_bytes());
            lzw.write(*b"\xabIncarnation\x01\xa4Meta\xda");
            lzw.write(tags.take(metadata_bytes as usize));
            lzw.write(*b"\xa4Name\xac");
            lzw.write(name(node, name_bytes));
            lzw.write(*b"\xa4Port\xcd\x1f\x0a\xa5State\x00\xa3Vsn\xa6\x01\x05\x02\x02\x05\x04");
        })
    }

    /// Measures Serf's push-pull state: an empty event buffer, and a name and Lamport time per member
    /// (`serf/messages.go: messagePushPull`).
    pub fn status_times(nodes: u32, name_bytes: u32) -> Self {
        let fields = b"\x02\x86\xaaEventLTime\x01\xa5LTime\x01\xabLeftMembers\x90\xaaQueryLTime\x01\xa6Events";
        Self::measure(&[&fields[..], &[0xc0; 512], b"\xacStatusLTimes"].concat(), nodes, |lzw, node| {
            lzw.write(name(node, name_bytes));
            lzw.write([node as u8, 0xac]);
        })
    }

    fn measure(header: &[u8], nodes: u32, write_entry: impl Fn(&mut Lzw, u32)) -> Self {
        let mut lzw = Lzw::default();
        lzw.write(header.iter().copied());
        let mut sizes = vec![lzw.bytes()];
        for node in 1..=nodes.clamp(1, MAX_SAMPLE) {
            write_entry(&mut lzw, node);
            sizes.push(lzw.bytes());
        }
        Self(sizes)
    }

    /// Returns the compressed size of a list with this many entries.
    pub fn bytes(&self, entries: u32) -> u32 {
        let sampled = self.0.len() - 1;
        let extrapolate = || (u64::from(self.0[sampled]) * u64::from(entries) / sampled as u64) as u32;
        self.0.get(entries as usize).copied().unwrap_or_else(extrapolate)
    }
}

fn name(node: u32, length: u32) -> impl Iterator<Item = u8> {
    let host = format!("node-{node:07}").into_bytes().into_iter().skip(HOST_NAME.saturating_sub(length as usize));
    host.chain(text(!node, b"0123456789ABCDEFGHJKMNPQRSTVWXYZ")).take(length as usize)
}

/// Returns an endless pseudorandom text that depends only on `seed`.
fn text(seed: u32, alphabet: &'static [u8]) -> impl Iterator<Item = u8> {
    (u64::from(seed) << 32..).map(|position| alphabet[(mix(position) % alphabet.len() as u64) as usize])
}

/// Counts the output of an LZW encoder without producing it.
#[derive(Default)]
struct Lzw {
    /// The dictionary as a trie, indexed by code.
    phrases: Vec<Phrase>,
    /// The code of the longest match so far.
    current: Option<usize>,
    bits: u32,
}

/// A dictionary entry. A link of 0 means none.
#[derive(Clone, Copy, Default)]
struct Phrase {
    last_byte: u8,
    first_child: u16,
    next_sibling: u16,
}

impl Lzw {
    fn write(&mut self, bytes: impl IntoIterator<Item = u8>) {
        bytes.into_iter().for_each(|byte| self.push(byte));
    }

    fn push(&mut self, byte: u8) {
        if matches!(self.phrases.len(), 0 | MAX_CODES) {
            self.phrases = vec![Phrase::default(); FIRST_CODE];
        }
        let Some(prefix) = self.current.replace(byte.into()) else { return };
        let first_child = self.phrases[prefix].first_child;
        let mut child = usize::from(first_child);
        while child != 0 {
            if self.phrases[child].last_byte == byte {
                self.current = Some(child);
                return;
            }
            child = self.phrases[child].next_sibling.into();
        }
        self.bits += (self.phrases.len() - 1).ilog2() + 1;
        self.phrases[prefix].first_child = self.phrases.len() as u16;
        self.phrases.push(Phrase { last_byte: byte, first_child: 0, next_sibling: first_child });
    }

    fn bytes(&self) -> u32 {
        self.bits.div_ceil(8)
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_run_of_one_byte_is_split_into_growing_phrases() {
        let mut lzw = Lzw::default();
        lzw.write([7; 1 + 2 + 3 + 4 + 1]);
        assert_eq!(lzw.bits, 4 * 9);
    }

    #[test]
    fn long_lists_compress_better_and_then_grow_linearly() {
        let list = CompressedList::members(65_535, 255, 512);
        assert!(list.bytes(100) < 50 * list.bytes(2));
        assert_eq!(list.bytes(100 * MAX_SAMPLE), 100 * list.bytes(MAX_SAMPLE));
    }
}
