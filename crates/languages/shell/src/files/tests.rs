//! Tests mounts, permissions and symlinks.

use super::*;

/// Runs a test as user `uid` on a file system that mounts one volume twice.
fn check(uid: u32, act: impl FnOnce(&mut Files<'_>)) {
    let root = Node { gid: 2000, ..Node::new(Kind::Dir, 0o2777) };
    let mut volumes = vec![Arc::new(Tree::from([(Str::new(), root)]))];
    let mount = |path: &str, read_only: bool| Mount {
        path: path.into(),
        volume: 0,
        sub_path: "".into(),
        read_only,
        memory: false,
        capacity: None,
        device: None,
    };
    let mut tree = Tree::new();
    tree.insert("tmp".into(), Node::new(Kind::Dir, 0o1777));
    tree.insert("etc/passwd".into(), Node::file("root\n"));
    act(&mut Files {
        own: &mut tree,
        mounts: &[mount("/data", false), mount("/usr/html", true)],
        volumes: &mut volumes,
        below: &Nothing,
        user: &User { uid, gid: uid, ..User::default() },
        read_only: false,
        now: Instant::START,
        free: 1 << 30,
        root: None,
        umask: UMASK,
    });
}

#[test]
fn mounts_of_one_volume_share_files() {
    check(0, |files| {
        files.write("/data/../data/index.html", "hello\n", false).unwrap();
        files.write("/data/index.html", "you\n", true).unwrap();
        assert_eq!(files.read("/usr/html/index.html").unwrap(), "hello\nyou\n");
        assert_eq!(files.list("/usr"), ["html"]);
        assert_eq!(files.write("/usr/html/x", "1", false), Err(READ_ONLY));
        assert_eq!(files.list("/"), ["data", "etc", "tmp", "usr"]);
    });
}

#[test]
fn enforces_permissions() {
    check(1000, |files| {
        assert_eq!(files.write("/etc/passwd", "me", false), Err(DENIED));
        assert_eq!(files.write("/note", "me", false), Err(DENIED));
        assert_eq!(files.write("/tmp/note", "me", false), Ok(()));
        assert_eq!(files.write("/data/log", "me", false), Ok(()));
        let log = files.node("/data/log").unwrap();
        assert_eq!((log.uid, log.gid), (1000, 2000));
    });
}

#[test]
fn follows_symlinks_and_removes_files() {
    check(0, |files| {
        files.make("/now", Kind::Link("data/deep".into()), 0o777).unwrap();
        files.make("/data/deep", Kind::Dir, 0o755).unwrap();
        files.write("/now/file", "x", false).unwrap();
        assert_eq!(files.read("/data/deep/file").unwrap(), "x");
        files.remove("/data/deep").unwrap();
        assert_eq!(files.read("/now/file"), None);
        assert_eq!(files.remove("/data/deep"), Err(MISSING));
        assert_eq!(files.write("/none/x", "x", false), Err(MISSING));
    });
}
