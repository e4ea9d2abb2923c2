//! Checks the built-in descriptions.

use images::ScenarioImage;
use images::catalog::{FILES, catalog};

/// The catalog is indexed by its lines, so an entry in another layout would be lost.
#[test]
fn the_index_has_every_entry_and_a_scenario_could_too() {
    let mut position = 0;
    for file in FILES {
        let list = manifest::parse_strict(assets::text(file)).unwrap().remove(0).value;
        for json in list.items() {
            let entry = ScenarioImage::parse(json, file).unwrap();
            assert_eq!(entry.name, catalog().name(position));
            assert_eq!(entry.description, catalog().description(position), "{}", entry.name);
            for alias in &entry.aliases {
                assert_eq!(catalog().position(alias), Some(position), "{alias}");
            }
            position += 1;
        }
    }
    assert_eq!(position, catalog().count());
}

#[test]
fn the_index_has_every_client() {
    for position in 0..catalog().client_count() {
        for name in catalog().client(position).names {
            assert_eq!(catalog().client_position(&name), Some(position), "{name}");
        }
    }
}
