### Messages shared by several crates.
