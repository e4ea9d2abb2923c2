//! The course that `course new` writes, in the binary and in the npm package.

/// The paths and texts of its files.
pub const FILES: [(&str, &str); 9] = [
    ("README.md", include_str!("template/README.md")),
    ("orrery.yaml", include_str!("template/orrery.yaml")),
    ("lecture.md", include_str!("template/lecture.md")),
    ("scenes/self-healing.yaml", include_str!("template/scenes/self-healing.yaml")),
    ("lab.md", include_str!("template/lab.md")),
    ("web.yaml", include_str!("template/web.yaml")),
    (".github/workflows/pages.yml", include_str!("template/pages.yml")),
    (".gitignore", "/site/\nnode_modules/\n"),
    (".helmignore", "# What Git keeps, but the site leaves out.\n.github/\n"),
];
