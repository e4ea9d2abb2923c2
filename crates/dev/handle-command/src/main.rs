//! `handle-command HANDLE INPUT`: prints the command line of a handle, which is given as JSON.
//!
//! The page writes these lines, but the scripts that profile the worker run without a page. They call
//! this program, so that they press a handle exactly as the page does. If the page would reject the
//! input, nothing is printed.

use std::error::Error;

use protocol::Handle;

fn main() -> Result<(), Box<dyn Error>> {
    let arguments: Vec<String> = std::env::args().skip(1).collect();
    let [handle, input] = arguments.as_slice() else {
        return Err("usage: handle-command HANDLE INPUT".into());
    };

    let handle: Handle = serde_json::from_str(handle)?;
    print!("{}", handle.command(input, "default").unwrap_or_default());
    Ok(())
}
