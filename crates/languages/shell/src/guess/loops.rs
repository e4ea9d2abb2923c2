//! Ends a loop that waits for something that a guess will never provide.

use std::ops::Range;

use crate::parse::{Code, Piece, Word};
use crate::process::Process;
use crate::vm::World;

/// How often a guess may keep a script in a loop before the awaited condition is assumed.
const ROUNDS_MAX: u8 = 5;

impl Process {
    /// Handles the conditional jump at `pc`. Returns whether to take the other branch instead.
    pub(crate) fn overrules_branch(
        &mut self,
        pc: usize,
        target: usize,
        jumps: bool,
        world: &mut World<'_>,
    ) -> bool {
        if !self.guesses.branch() {
            return false;
        }
        let Some(end) = loop_end(&self.script.code, pc) else { return false };
        let other_branch_leaves = if jumps {
            target <= end && leaves(&self.script.code, pc + 1..target, end)
        } else {
            target > end
        };
        let Some(state) = self.guesses.state().filter(|_| other_branch_leaves) else {
            return false;
        };

        state.rounds += 1;
        if state.rounds < ROUNDS_MAX {
            return false;
        }
        state.rounds = 0;
        world.host.may_end_wait(&state.latest)
    }
}

/// Returns the position of the last jump back to the start of the innermost loop around `pc`.
fn loop_end(code: &[Code], pc: usize) -> Option<usize> {
    let backward_jumps = code.iter().enumerate().skip(pc).filter_map(|(at, code)| match code {
        Code::Jump(way) if at.wrapping_add_signed(*way) <= pc => {
            Some((at.wrapping_add_signed(*way), at))
        }
        _ => None,
    });
    backward_jumps.max().map(|(_, end)| end)
}

/// Returns whether a branch contains `break`, `exit 0` or `return 0`.
fn leaves(code: &[Code], mut branch: Range<usize>, loop_end: usize) -> bool {
    branch.any(|at| match &code[at] {
        Code::Jump(way) => at.wrapping_add_signed(*way) > loop_end,
        Code::Run(simple) => {
            let words: Vec<Option<&str>> = simple.words.iter().map(literal).collect();
            matches!(words[..], [Some("exit" | "return")] | [Some("exit" | "return"), Some("0")])
        }
        _ => false,
    })
}

fn literal(word: &Word) -> Option<&str> {
    match word.as_slice() {
        [Piece::Text(text, _)] => Some(text),
        _ => None,
    }
}
