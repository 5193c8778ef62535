//! The address book, which maps node IDs to socket addresses.

use std::collections::BTreeMap;
use std::net::{IpAddr, Ipv4Addr, Ipv6Addr, SocketAddr, ToSocketAddrs};

/// The addresses of the other nodes, by ID.
#[derive(Debug)]
pub struct AddressBook {
    known: BTreeMap<u32, SocketAddr>,
    /// The host and base port, if all nodes use consecutive ports on this machine. Node N listens on the base port plus
    /// N.
    row: Option<(IpAddr, i32)>,
    /// Every address of each configured neighbor. A host name may have several.
    resolved: BTreeMap<u32, Vec<SocketAddr>>,
    host: IpAddr,
}

/// Returns the address at which this machine reaches its own server on `host`.
pub fn local_address(host: IpAddr) -> IpAddr {
    match host {
        IpAddr::V4(Ipv4Addr::UNSPECIFIED) => Ipv4Addr::LOCALHOST.into(),
        IpAddr::V6(Ipv6Addr::UNSPECIFIED) => Ipv6Addr::LOCALHOST.into(),
        host => host,
    }
}

/// Returns the URL at which this machine reaches its own server.
pub fn local_url(host: IpAddr, port: u16) -> String {
    format!("http://{}", SocketAddr::new(local_address(host), port)).replace("//127.0.0.1:", "//localhost:")
}

impl AddressBook {
    /// Parses a neighbor list such as `7002,7003` or `2@10.0.0.7:7000`. This node has the ID `me`, and listens on
    /// `host` and `port`.
    pub fn read(me: u32, host: IpAddr, port: u16, neighbors: &[String]) -> Result<Self, String> {
        let near = local_address(host);
        let first = i32::from(port) - me as i32;
        let mut address_book =
            Self { known: BTreeMap::new(), row: Some((near, first)), resolved: BTreeMap::new(), host };
        for written in neighbors.iter().map(|text| text.trim()).filter(|text| !text.is_empty()) {
            let (number, addresses) = match (written.split_once('@'), written.parse::<u16>()) {
                (Some((number, address)), _) => {
                    address_book.row = None;
                    let addresses =
                        address.to_socket_addrs().map_err(|error| format!("Cannot resolve {written}: {error}."))?;
                    (number.parse::<u32>().ok(), addresses.collect())
                }
                (None, Ok(port)) => (u32::try_from(i32::from(port) - first).ok(), vec![SocketAddr::new(near, port)]),
                _ => return Err(format!("Invalid neighbor “{written}”. Use a port such as 7002, or ID@HOST:PORT.")),
            };
            match number {
                Some(number) if number == me => {
                    return Err(format!("Neighbor {written} has this node's own ID, {me}."));
                }
                Some(number @ 1..) => address_book.add(number, addresses),
                _ => {
                    return Err(format!(
                        "Neighbor {written} has no valid ID. IDs start at 1 and follow the ports (node {me} is on \
                         port {port}). To set an ID, use ID@HOST:PORT."
                    ));
                }
            }
        }
        Ok(address_book)
    }

    /// Adds a neighbor, preferring an address that the UDP socket can reach. `localhost` often resolves to `::1` first.
    fn add(&mut self, node: u32, mut addresses: Vec<SocketAddr>) {
        addresses.sort_by_key(|address| !self.is_same_family(*address));
        self.known.extend(addresses.first().map(|address| (node, *address)));
        self.resolved.insert(node, addresses);
    }

    /// Whether `address` has the same IP version as this node.
    pub fn is_same_family(&self, address: SocketAddr) -> bool {
        address.is_ipv4() == self.host.is_ipv4()
    }

    /// Returns the addresses at which a node may be listening, the current one first.
    pub fn candidates(&self, node: u32) -> Vec<SocketAddr> {
        let current = self.find(node);
        let others = self.resolved.get(&node).into_iter().flatten().filter(|address| Some(**address) != current);
        current.into_iter().chain(others.copied()).collect()
    }

    /// Makes `address`, at which `node` has responded, its current address.
    pub fn confirm(&mut self, node: u32, address: SocketAddr) {
        self.known.insert(node, address);
    }

    /// Returns the address of `node`, either recorded or derived from consecutive ports.
    pub fn find(&self, node: u32) -> Option<SocketAddr> {
        let in_row = || {
            let (host, first) = self.row?;
            Some(SocketAddr::new(host, u16::try_from(first + node as i32).ok()?))
        };
        self.known.get(&node).copied().or_else(in_row)
    }

    /// Returns whether to accept a message that claims to be from `node` and came from the address `from`. Records the
    /// address of a node that had none.
    pub fn admits(&mut self, node: u32, mut from: SocketAddr) -> bool {
        from.set_ip(from.ip().to_canonical());
        self.find(node).is_none_or(|known| known == from) && *self.known.entry(node).or_insert(from) == from
    }

    /// Returns all recorded addresses, by node ID.
    pub fn all(&self) -> &BTreeMap<u32, SocketAddr> {
        &self.known
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn read(me: u32, port: u16, neighbors: &str) -> Result<AddressBook, String> {
        AddressBook::read(
            me,
            IpAddr::from([127, 0, 0, 1]),
            port,
            &neighbors.split(',').map(String::from).collect::<Vec<_>>(),
        )
    }

    #[test]
    fn nodes_are_numbered_like_their_ports_or_by_name() {
        let address_book = read(1, 7001, "7002,7004").unwrap();
        assert_eq!(address_book.all().keys().collect::<Vec<_>>(), [&2, &4]);
        assert_eq!(address_book.find(3).map(|at| at.port()), Some(7003), "one that joined later");
        let address_book = read(1, 7001, "2@127.0.0.1:9000").unwrap();
        assert_eq!((address_book.find(2).map(|at| at.port()), address_book.find(3)), (Some(9000), None));
        for wrong in ["7001", "7000", "seven", "0@127.0.0.1:9"] {
            assert!(read(1, 7001, wrong).is_err(), "{wrong}");
        }
    }

    #[test]
    fn a_host_name_prefers_the_nodes_own_ip_version() {
        let [v6, v4] = ["[::1]:7002", "127.0.0.1:7002"].map(|address| address.parse::<SocketAddr>().unwrap());
        let mut address_book = read(1, 7001, "").unwrap();
        address_book.add(2, vec![v6, v4]);
        assert_eq!((address_book.find(2), address_book.candidates(2)), (Some(v4), vec![v4, v6]));
        address_book.confirm(2, v6);
        assert_eq!((address_book.find(2), address_book.candidates(2)), (Some(v6), vec![v6, v4]));
    }

    #[test]
    fn an_id_is_accepted_from_only_one_address() {
        let mut address_book = read(1, 7001, "2@127.0.0.1:9000").unwrap();
        let at = |port| SocketAddr::from(([127, 0, 0, 1], port));
        assert!(address_book.admits(2, at(9000)) && !address_book.admits(2, at(9001)));
        assert!(address_book.admits(3, at(9001)) && !address_book.admits(3, at(9002)), "a newcomer keeps its number");
    }
}
