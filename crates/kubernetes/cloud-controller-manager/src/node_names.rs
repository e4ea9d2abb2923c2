//! The pattern by which a platform names its worker nodes.

use core::net::IpAddr;

use base::{Rng, Str, lit};

/// A naming scheme for numbered nodes. The default gives `node-1`, `node-2` and so on.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct NodeNames {
    /// The name, with the placeholders that `content/data/platforms.yaml` describes.
    pub pattern: Str,
    /// The number in the first node's name.
    pub first: usize,
}

impl Default for NodeNames {
    fn default() -> NodeNames {
        NodeNames { pattern: lit!("node-{n}"), first: 1 }
    }
}

impl NodeNames {
    /// Returns the name of a node. `number` starts at 1.
    pub fn of(&self, number: usize, ip: IpAddr) -> Str {
        let shown = number - 1 + self.first;
        let digits = shown.to_string();
        // The number is part of the ID, so that no two are equal.
        let prefix = Rng::stream(number as u64, "node name").below(0x100);

        let name = self
            .pattern
            .replace("{n}", &digits)
            .replace("{nn}", &format!("{shown:02}"))
            .replace("{n>1}", if shown > 1 { &digits } else { "" })
            .replace("{ip}", &ip.to_string().replace('.', "-"))
            .replace("{id}", &format!("{prefix:02x}{number:03x}"));
        name.into()
    }
}
