//! The header that precedes every protocol message between real nodes.

/// The version of the wire format. Increment it for any incompatible change.
const VERSION: u8 = 1;
const LENGTH: usize = 16;

/// A message's sender and send time. A node never reuses a send time, so the pair also identifies the message.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Header {
    pub from: u32,
    /// The send time, in microseconds since 1970.
    pub sent: u64,
}

/// Returns a two-byte hash of a protocol's name.
fn tag(protocol: &str) -> [u8; 2] {
    protocol.bytes().fold(VERSION.into(), |tag: u16, byte| tag.wrapping_mul(31).wrapping_add(byte.into())).to_le_bytes()
}

pub fn prepend(header: Header, protocol: &str, body: &[u8]) -> Vec<u8> {
    let [a, b] = tag(protocol);
    [&[b'g', VERSION, a, b], &header.from.to_le_bytes()[..], &header.sent.to_le_bytes(), body].concat()
}

/// Splits a message into its header and body. Returns `None` if it is too short, or has another protocol or version.
pub fn split<'a>(message: &'a [u8], protocol: &str) -> Option<(Header, &'a [u8])> {
    let (header, body) = message.split_first_chunk::<LENGTH>()?;
    let [a, b] = tag(protocol);
    let number = |bytes: &[u8]| bytes.iter().rev().fold(0, |number: u64, byte| number << 8 | u64::from(*byte));
    let read = Header { from: number(&header[4..8]) as u32, sent: number(&header[8..]) };
    (header[..4] == [b'g', VERSION, a, b]).then_some((read, body))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_message_decodes_only_under_its_own_protocol() {
        let header = Header { from: 3, sent: 1_734_433_200_123_456 };
        let message = prepend(header, "swim", b"news");
        assert_eq!(split(&message, "swim"), Some((header, &b"news"[..])));
        assert_eq!(split(&message, "rumor"), None);
        assert_eq!(split(&message[..7], "swim"), None);
    }
}
