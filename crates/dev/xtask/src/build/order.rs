//! Reorders the functions of a wasm binary to reduce its compressed size. A repetition costs fewer
//! bits when it's close, so similar functions are placed next to each other.
//!
//! wasm-opt does the actual reordering and updates the call sites. It sorts functions by name, so
//! each function is named after its target position.

use std::collections::{BTreeMap, VecDeque};
use std::path::Path;

use anyhow::{Context, Result, bail};

use crate::process;

/// How much of the preceding code a function is compared with.
const WINDOW_BYTES: usize = 32 << 10;
/// Similarity is measured by shared byte sequences ("runs") of this length.
const RUN_BYTES: usize = 6;
/// Runs that occur in more functions than this are too common to indicate similarity.
const HOLDERS_MAX: usize = 4000;
/// The number of leading functions to leave in place. wasm-opt put the most-called ones first so
/// that their indices fit in one byte.
const SHORT_NUMBERS: usize = 64;

const CUSTOM_SECTION: u8 = 0;
const IMPORT_SECTION: u8 = 2;
const CODE_SECTION: u8 = 10;

/// Reorders the functions of the binary in `file`.
pub fn for_compression(file: &Path) -> Result<()> {
    let wasm = std::fs::read(file)?;
    let functions = Functions::of(&wasm).with_context(|| format!("reading {}", file.display()))?;
    std::fs::write(file, named(&wasm, functions.imported, &order(&functions.bodies)))?;

    let mut wasm_opt = process::command("wasm-opt");
    wasm_opt.arg(file).arg("-o").arg(file);
    // These levels run no optimization passes here. They keep the encoding as compact as before.
    wasm_opt.args([
        "--optimize-level=2",
        "--shrink-level=2",
        "--generate-stack-ir",
        "--optimize-stack-ir",
    ]);
    wasm_opt.args(["--reorder-functions-by-name", "--strip-producers", "--strip-target-features"]);
    process::run(&mut wasm_opt)
}

/// Returns the function indices in their new order. Greedily picks the function that shares the
/// most with the current window, relative to its size.
fn order(bodies: &[&[u8]]) -> Vec<usize> {
    let likeness = Likeness::of(bodies);
    let mut window = Window::new(&likeness);
    let in_front = SHORT_NUMBERS.min(bodies.len());
    let mut order: Vec<usize> = (0..in_front).collect();
    let mut left: Vec<usize> = (in_front..bodies.len()).collect();
    order.iter().for_each(|function| window.push(*function, bodies[*function].len()));
    while !left.is_empty() {
        let likely = |at: &usize| f64::from(window.score[left[*at]]) / likeness.expected[left[*at]];
        // Ties go to the earliest function, which keeps a crate's functions together by default.
        let best =
            (1..left.len()).fold(0, |best, at| if likely(&at) > likely(&best) { at } else { best });
        let function = left.remove(best);
        window.push(function, bodies[function].len());
        order.push(function);
    }
    order
}

/// An index of the runs that functions share.
struct Likeness {
    /// For each function, the distinct runs that it shares with others.
    runs: Vec<Vec<usize>>,
    /// For each run, the functions that contain it.
    holders: Vec<Vec<usize>>,
    /// Each run's weight. Rarer runs weigh more.
    weight: Vec<u32>,
    /// Each function's score divisor, because long functions share more with any window. Computed
    /// with square roots, which unlike `powf` give the same result on every platform.
    expected: Vec<f64>,
}

impl Likeness {
    fn of(bodies: &[&[u8]]) -> Self {
        let mut holders_of = BTreeMap::<&[u8], Vec<usize>>::new();
        for (function, body) in bodies.iter().enumerate() {
            for run in body.windows(RUN_BYTES) {
                let holders = holders_of.entry(run).or_default();
                if holders.last() != Some(&function) {
                    holders.push(function);
                }
            }
        }
        let holders: Vec<_> = holders_of
            .into_values()
            .filter(|holders| (2..=HOLDERS_MAX).contains(&holders.len()))
            .collect();
        let mut runs = vec![Vec::new(); bodies.len()];
        for (run, functions) in holders.iter().enumerate() {
            functions.iter().for_each(|function| runs[*function].push(run));
        }
        let weight =
            holders.iter().map(|holders| (1000.0 / (holders.len() as f64).sqrt()) as u32).collect();
        let expected = bodies.iter().map(|body| {
            let root = (body.len() as f64 + 16.0).sqrt();
            root * root.sqrt()
        });
        Self { runs, weight, expected: expected.collect(), holders }
    }
}

/// A sliding window over the most recently placed functions.
struct Window<'a> {
    likeness: &'a Likeness,
    functions: VecDeque<(usize, usize)>,
    bytes: usize,
    /// For each run, the number of functions in the window that contain it.
    count: Vec<u32>,
    /// For each function, the total weight of the runs that it shares with the window.
    score: Vec<u32>,
}

impl<'a> Window<'a> {
    fn new(likeness: &'a Likeness) -> Self {
        let (count, score) = (vec![0; likeness.holders.len()], vec![0; likeness.runs.len()]);
        Self { likeness, functions: VecDeque::new(), bytes: 0, count, score }
    }

    fn push(&mut self, function: usize, bytes: usize) {
        let likeness = self.likeness;
        for run in &likeness.runs[function] {
            self.count[*run] += 1;
            if self.count[*run] == 1 {
                likeness.holders[*run]
                    .iter()
                    .for_each(|other| self.score[*other] += likeness.weight[*run]);
            }
        }
        self.functions.push_back((function, bytes));
        self.bytes += bytes;
        while self.bytes > WINDOW_BYTES && self.functions.len() > 1 {
            self.pop();
        }
    }

    fn pop(&mut self) {
        let likeness = self.likeness;
        let Some((function, bytes)) = self.functions.pop_front() else { return };
        self.bytes -= bytes;
        for run in &likeness.runs[function] {
            self.count[*run] -= 1;
            if self.count[*run] == 0 {
                likeness.holders[*run]
                    .iter()
                    .for_each(|other| self.score[*other] -= likeness.weight[*run]);
            }
        }
    }
}

/// A binary's functions: the number of imports and the bodies of the others.
struct Functions<'a> {
    imported: usize,
    bodies: Vec<&'a [u8]>,
}

impl<'a> Functions<'a> {
    fn of(wasm: &'a [u8]) -> Result<Self> {
        let mut rest = wasm.strip_prefix(b"\0asm\x01\0\0\0").context("not a wasm binary")?;
        let mut functions = Self { imported: 0, bodies: Vec::new() };
        while !rest.is_empty() {
            let id = take(&mut rest, 1)?[0];
            let mut section = take_sized(&mut rest)?;
            match id {
                IMPORT_SECTION => functions.imported = imported_functions(&mut section)?,
                CODE_SECTION => {
                    for _ in 0..take_number(&mut section)? {
                        functions.bodies.push(take_sized(&mut section)?);
                    }
                }
                _ => {}
            }
        }
        Ok(functions)
    }
}

fn imported_functions(section: &mut &[u8]) -> Result<usize> {
    let mut functions = 0;
    for _ in 0..take_number(section)? {
        let (_module, _name) = (take_sized(section)?, take_sized(section)?);
        match take(section, 1)?[0] {
            0 => {
                let _type = take_number(section)?;
                functions += 1;
            }
            1 => {
                let _elements = take(section, 1)?;
                take_limits(section)?;
            }
            2 => take_limits(section)?,
            3 => drop(take(section, 2)?),
            other => bail!("unknown import kind {other}"),
        }
    }
    Ok(functions)
}

/// Skips the limits of a memory or table.
fn take_limits(section: &mut &[u8]) -> Result<()> {
    let has_most = take(section, 1)?[0] & 1 == 1;
    for _ in 0..=usize::from(has_most) {
        take_number(section)?;
    }
    Ok(())
}

fn take<'a>(bytes: &mut &'a [u8], count: usize) -> Result<&'a [u8]> {
    bytes.split_off(..count).context("unexpected end of the binary")
}

fn take_sized<'a>(bytes: &mut &'a [u8]) -> Result<&'a [u8]> {
    let size = take_number(bytes)?;
    take(bytes, size)
}

/// Reads an unsigned LEB128 number.
fn take_number(bytes: &mut &[u8]) -> Result<usize> {
    let mut number = 0;
    for shift in (0..35).step_by(7) {
        let byte = take(bytes, 1)?[0];
        number |= usize::from(byte & 0x7f) << shift;
        if byte < 0x80 {
            return Ok(number);
        }
    }
    bail!("LEB128 number is too long")
}

/// Appends a name section that names each function after its target position.
fn named(wasm: &[u8], imported: usize, order: &[usize]) -> Vec<u8> {
    const FUNCTION_NAMES: u8 = 1;
    let mut place = vec![0; order.len()];
    order.iter().enumerate().for_each(|(at, function)| place[*function] = at);
    let mut names = number(order.len());
    for (function, place) in place.iter().enumerate() {
        names.extend(number(imported + function));
        names.extend(sized(format!("{place:06}").as_bytes()));
    }
    let mut section = sized(b"name");
    section.push(FUNCTION_NAMES);
    section.extend(sized(&names));
    let mut all = wasm.to_vec();
    all.push(CUSTOM_SECTION);
    all.extend(sized(&section));
    all
}

fn sized(bytes: &[u8]) -> Vec<u8> {
    let mut all = number(bytes.len());
    all.extend(bytes);
    all
}

fn number(mut number: usize) -> Vec<u8> {
    let mut bytes = Vec::new();
    while number >= 0x80 {
        bytes.push(number as u8 | 0x80);
        number >>= 7;
    }
    bytes.push(number as u8);
    bytes
}

#[cfg(test)]
mod tests {
    use super::*;

    /// Builds a function body with a unique part and a part shared by its family.
    fn body(family: u8, number: u8) -> Vec<u8> {
        let unique = (0..40).map(|at| (at ^ number).wrapping_mul(37));
        unique.chain((0..60).map(|at| at + 80 * family)).collect()
    }

    fn ordered(bodies: &[Vec<u8>]) -> Vec<usize> {
        order(&bodies.iter().map(Vec::as_slice).collect::<Vec<_>>())
    }

    #[test]
    fn similar_functions_are_adjacent() {
        let mut bodies: Vec<_> = (0..SHORT_NUMBERS).map(|at| vec![at as u8; 8]).collect();
        bodies.extend((0..20).map(|at| body(at % 2, at)));
        // All bodies fit in the window, so the second family starts when the first is exhausted.
        let families: Vec<_> = ordered(&bodies)[SHORT_NUMBERS..].iter().map(|at| at % 2).collect();
        assert_eq!(families, [[0; 10], [1; 10]].concat());
    }

    #[test]
    fn the_functions_that_are_called_most_stay_in_front() {
        let bodies: Vec<_> = (0..80).map(|at| body(at % 2, at)).collect();
        let order = ordered(&bodies);
        assert!(order[..SHORT_NUMBERS].iter().copied().eq(0..SHORT_NUMBERS));
    }

    #[test]
    fn the_order_is_a_permutation() {
        let bodies: Vec<_> = (0..200).map(|at| body(at % 3, at)).collect();
        let mut order = ordered(&bodies);
        order.sort_unstable();
        assert!(order.into_iter().eq(0..200));
    }

    #[test]
    fn functions_outside_the_window_do_not_score() {
        let bodies: Vec<_> = (0..3).map(|at| body(0, at)).collect();
        let likeness = Likeness::of(&bodies.iter().map(Vec::as_slice).collect::<Vec<_>>());
        let mut window = Window::new(&likeness);
        window.push(0, 100);
        assert!(window.score[2] > 0);
        window.push(1, WINDOW_BYTES);
        window.pop();
        assert_eq!(window.score, [0, 0, 0]);
    }

    #[test]
    fn parses_a_binary_and_appends_names() {
        let mut wasm = b"\0asm\x01\0\0\0".to_vec();
        wasm.extend(b"\x02\x1e\x04\x01a\x01b\x00\x00"); // imports the function a.b,
        wasm.extend(b"\x01a\x01t\x01\x70\x01\x07\x07"); // a table,
        wasm.extend(b"\x01a\x01m\x02\x00\x11\x01a\x01g\x03\x7f\x01"); // a memory and a global
        wasm.extend(b"\x0a\x08\x02\x02\x00\x0b\x03\x00\x01\x0b"); // two bodies
        let functions = Functions::of(&wasm).unwrap();
        assert_eq!(functions.imported, 1);
        assert_eq!(functions.bodies, [&[0, 0x0b][..], &[0, 1, 0x0b]]);
        let named = named(&wasm, 1, &[1, 0]);
        let names = b"\0\x18\x04name\x01\x11\x02\x01\x06000001\x02\x06000000";
        assert_eq!(named[wasm.len()..], names[..]);
        assert_eq!(Functions::of(&named).unwrap().bodies, functions.bodies);
        assert!(Functions::of(&wasm[..wasm.len() - 1]).is_err());
    }
}
