//! The ZIP samples were written by Info-ZIP. Each holds `a.yaml`, with 100 equal lines.

use base::inode::{Kind, Node};

use super::*;

const BYTES_MAX: usize = 1 << 20;
const PLAIN_ZIP: &[u8] = include_bytes!("samples/plain.zip");

#[test]
fn gzip_joins_all_members() {
    let first = "first ".repeat(20_000);
    let file = [gzip::compress(first.as_bytes()), gzip::compress(b"second"), vec![0; 9]].concat();
    assert_eq!(gzip::decompress(&file, BYTES_MAX), Ok(format!("{first}second").into_bytes()));
    assert_eq!(gzip::decompress(&file, 120_001), Err(Error::TooLarge { bytes_max: 120_001 }));
}

#[test]
fn gzip_notices_missing_and_changed_bytes() {
    let mut file = gzip::compress(b"kind: Pod, kind: Pod, kind: Pod");
    for length in 2..file.len() {
        assert_eq!(gzip::decompress(&file[..length], BYTES_MAX), Err(Error::Truncated), "{length}");
    }

    let crc_offset = file.len() - 8;
    file[crc_offset] ^= 1;
    assert_eq!(gzip::decompress(&file, BYTES_MAX), Err(Error::Damaged));
}

#[test]
fn a_tar_archive_is_incomplete_wherever_it_is_cut() {
    let node = Node::new(Kind::File("kind: Pod".into(), 0), 0o644);
    let names = ["a.yaml".to_owned(), "é".repeat(200)];
    let archive = tar::pack(&names.clone().map(|name| tar::Member { name, node: node.clone() }));

    let (members, is_complete) = tar::members(&archive);
    assert!(is_complete);
    assert!(members.iter().map(|member| &member.name).eq(&names));

    for length in [100, 512, 515, 1024, 1100, 2048] {
        assert!(!tar::members(&archive[..length]).1, "{length}");
    }
}

#[test]
fn reads_zip_and_zip64() {
    for archive in [PLAIN_ZIP, include_bytes!("samples/zip64.zip")] {
        let file = zip::File { name: "a.yaml".into(), content: b"kind: Pod\n".repeat(100) };
        assert_eq!(zip::files(archive, BYTES_MAX), Ok(vec![file]));
    }
}

#[test]
fn a_zip_error_names_its_cause() {
    let error = |archive: &[u8]| zip::files(archive, BYTES_MAX).unwrap_err();
    assert_eq!(error(include_bytes!("samples/encrypted.zip")), Error::Encrypted);
    assert_eq!(error(include_bytes!("samples/bzip2.zip")), Error::UnsupportedMethod);
    assert_eq!(error(&PLAIN_ZIP[..80]), Error::Truncated);
    assert_eq!(zip::files(PLAIN_ZIP, 999), Err(Error::TooLarge { bytes_max: 999 }));
}
