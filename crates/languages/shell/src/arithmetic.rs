//! Shell arithmetic, as in `$(( … ))`, `let` and `expr`.

/// The variables that an arithmetic expression can read and write.
pub trait ArithmeticVariables {
    /// Returns a variable's value, or 0 if it is unset.
    fn get(&mut self, name: &str) -> i64;
    /// Sets a variable.
    fn set(&mut self, name: &str, value: i64);
    /// Reports an error in the expression `text`.
    fn fail(&mut self, _text: &str, _why: &'static str) {}
}

/// Evaluates an arithmetic expression. An invalid part is reported to `numbers` and evaluates to 0.
pub fn sum(text: &str, numbers: &mut dyn ArithmeticVariables) -> i64 {
    let mut evaluator = Evaluator {
        text: text.as_bytes(),
        at: 0,
        numbers,
        depth: 0,
        is_skipping: false,
        error: None,
    };
    if text.trim().is_empty() {
        return 0;
    }

    let value = evaluator.list();
    let rest = (evaluator.at < text.len()).then_some(SYNTAX_ERROR);
    if let Some(error) = evaluator.error.or(rest) {
        numbers.fail(text, error);
    }
    value
}

struct Evaluator<'a> {
    text: &'a [u8],
    at: usize,
    numbers: &'a mut dyn ArithmeticVariables,
    depth: usize,
    /// Whether the current operand isn't needed, so that it has no effect.
    is_skipping: bool,
    error: Option<&'static str>,
}

const SYNTAX_ERROR: &str = "arithmetic syntax error";

/// Binary operators and their precedence. An operator comes before any that is a prefix of it.
const OPS: &[(&str, u8)] = &[
    ("||", 1),
    ("&&", 2),
    ("==", 6),
    ("!=", 6),
    ("<=", 7),
    (">=", 7),
    ("<<", 8),
    (">>", 8),
    ("**", 11),
    ("|", 3),
    ("^", 4),
    ("&", 5),
    ("<", 7),
    (">", 7),
    ("+", 9),
    ("-", 9),
    ("*", 10),
    ("/", 10),
    ("%", 10),
];
const DEPTH_MAX: usize = 256;
/// The maximum nesting of array indexes, each of which is evaluated recursively.
const INDEX_DEPTH_MAX: usize = 8;
const INCREMENTS: [(&str, i64); 2] = [("++", 1), ("--", -1)];
const ASSIGNS: &[&str] = &["+=", "-=", "*=", "/=", "%=", "&=", "|=", "^=", "<<=", ">>="];

impl Evaluator<'_> {
    fn space(&mut self) {
        while self.text.get(self.at).is_some_and(u8::is_ascii_whitespace) {
            self.at += 1;
        }
    }

    fn eat(&mut self, op: &str) -> bool {
        self.space();
        let fits = self.text[self.at..].starts_with(op.as_bytes());
        self.at += if fits { op.len() } else { 0 };
        fits
    }

    fn list(&mut self) -> i64 {
        let mut value = self.level(0);
        while self.eat(",") {
            value = self.level(0);
        }
        value
    }

    /// Evaluates an operand, without effects if `is_skipped`.
    fn unless(&mut self, is_skipped: bool, floor: u8) -> i64 {
        let before = self.is_skipping;
        self.is_skipping |= is_skipped;
        let value = self.level(floor);
        self.is_skipping = before;
        value
    }

    fn fail(&mut self, error: &'static str) -> i64 {
        if !self.is_skipping && self.depth <= DEPTH_MAX {
            self.error.get_or_insert(error);
        }
        0
    }

    fn apply(&mut self, op: &str, left: i64, right: i64) -> i64 {
        match op {
            "/" | "%" if right == 0 => self.fail("division by 0"),
            "**" if right < 0 => self.fail("exponent less than 0"),
            _ => apply(op, left, right),
        }
    }

    fn set(&mut self, name: &str, value: i64) {
        if !self.is_skipping && self.error.is_none() {
            self.numbers.set(name, value);
        }
    }

    /// Evaluates operands that are joined by operators with a higher precedence than `floor`.
    fn level(&mut self, floor: u8) -> i64 {
        self.depth += 1;
        let mut left = self.atom();
        loop {
            self.space();
            let rest = &self.text[self.at..];
            let Some((op, precedence)) = OPS.iter().find(|(op, _)| rest.starts_with(op.as_bytes()))
            else {
                break;
            };
            if *precedence <= floor {
                break;
            }
            self.at += op.len();

            let is_decided = *op == if left == 0 { "&&" } else { "||" };
            let right =
                self.unless(is_decided, if *op == "**" { precedence - 1 } else { *precedence });
            left = self.apply(op, left, right);
        }

        if floor == 0 && self.eat("?") {
            let yes = self.unless(left == 0, 0);
            self.eat(":");
            let no = self.unless(left != 0, 0);
            left = if left != 0 { yes } else { no };
        }
        self.depth -= 1;
        left
    }

    /// Evaluates an operand. Nesting beyond [`DEPTH_MAX`] ends the expression.
    fn atom(&mut self) -> i64 {
        if self.depth > DEPTH_MAX {
            self.at = self.text.len();
            return 0;
        }
        self.depth += 1;
        let value = self.operand();
        self.depth -= 1;
        value
    }

    fn operand(&mut self) -> i64 {
        if self.eat("(") {
            let value = self.list();
            self.eat(")");
            return value;
        }
        if let Some(value) = self.prefix_increment() {
            return value;
        }

        match ["-", "+", "!", "~"].into_iter().find(|op| self.eat(op)) {
            Some("-") => self.atom().wrapping_neg(),
            Some("+") => self.atom(),
            Some("!") => i64::from(self.atom() == 0),
            Some(_) => !self.atom(),
            None => self.number_or_variable(),
        }
    }

    /// Evaluates `++name` or `--name`. Before anything but a name, these are two signs.
    fn prefix_increment(&mut self) -> Option<i64> {
        self.text.get(self.at + 2).filter(|c| c.is_ascii_alphabetic() || **c == b'_')?;
        let (_, change) = INCREMENTS.into_iter().find(|(op, _)| self.eat(op))?;

        let name = self.name();
        let value = self.numbers.get(&name).wrapping_add(change);
        self.set(&name, value);
        Some(value)
    }

    fn number_or_variable(&mut self) -> i64 {
        let name = self.name();
        if name.is_empty() {
            self.fail(SYNTAX_ERROR)
        } else if name.starts_with(|c: char| c.is_ascii_digit()) {
            number(&name).unwrap_or_else(|| self.fail("value too great for base"))
        } else {
            self.assigned(&name)
        }
    }

    /// Evaluates a variable, or an assignment to it such as `i++`, `n = 5` or `n += 2`.
    fn assigned(&mut self, name: &str) -> i64 {
        let old = self.numbers.get(name);
        if let Some((_, change)) = INCREMENTS.into_iter().find(|(op, _)| self.eat(op)) {
            self.set(name, old.wrapping_add(change));
            return old;
        }

        let op = ASSIGNS.iter().find(|op| self.eat(op));
        let is_plain = op.is_none() && !self.text[self.at..].starts_with(b"==") && self.eat("=");
        if op.is_none() && !is_plain {
            return old;
        }

        let right = self.level(0);
        let value = op.map_or(right, |op| self.apply(&op[..op.len() - 1], old, right));
        self.set(name, value);
        value
    }

    /// Reads a variable name with an optional array index.
    fn name(&mut self) -> String {
        self.space();
        let start = self.at;
        let part = |c: &u8| c.is_ascii_alphanumeric() || matches!(c, b'_' | b'#');
        while self.text.get(self.at).is_some_and(part) {
            self.at += 1;
        }

        if self.at > start && self.text.get(self.at) == Some(&b'[') {
            while self.text.get(self.at).is_some_and(|c| *c != b']') {
                self.at += 1;
            }
            self.at = (self.at + 1).min(self.text.len());
        }

        let name = String::from_utf8_lossy(&self.text[start..self.at]);
        if name.matches('[').count() > INDEX_DEPTH_MAX { String::new() } else { name.into_owned() }
    }
}

/// Parses an integer literal: `12`, `0x1f`, `017` or `2#101`.
fn number(text: &str) -> Option<i64> {
    let (base, digits) = match text.split_once('#') {
        Some((base, digits)) => (base.parse().unwrap_or(10_u32), digits),
        None if text.starts_with("0x") || text.starts_with("0X") => (16, &text[2..]),
        None if text.starts_with('0') && text.len() > 1 => (8, &text[1..]),
        None => (10, text),
    };
    // As in bash, a literal that is too large wraps around.
    let base = base.clamp(2, 36);
    let push = |value: i64, c: char| {
        Some(value.wrapping_mul(base.into()).wrapping_add(c.to_digit(base)?.into()))
    };
    digits.chars().try_fold(0, push)
}

fn apply(op: &str, left: i64, right: i64) -> i64 {
    match op {
        "||" => i64::from(left != 0 || right != 0),
        "&&" => i64::from(left != 0 && right != 0),
        "==" => i64::from(left == right),
        "!=" => i64::from(left != right),
        "<=" => i64::from(left <= right),
        ">=" => i64::from(left >= right),
        "<" => i64::from(left < right),
        ">" => i64::from(left > right),
        "<<" => left.wrapping_shl(right as u32),
        ">>" => left.wrapping_shr(right as u32),
        "|" => left | right,
        "^" => left ^ right,
        "&" => left & right,
        "+" => left.wrapping_add(right),
        "-" => left.wrapping_sub(right),
        "*" => left.wrapping_mul(right),
        "**" => left.wrapping_pow(right.clamp(0, u32::MAX.into()) as u32),
        "/" => left.wrapping_div(right),
        _ => left.wrapping_rem(right),
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    struct Four(i64);

    impl ArithmeticVariables for Four {
        fn get(&mut self, name: &str) -> i64 {
            if name == "i" { self.0 } else { 0 }
        }

        fn set(&mut self, _: &str, value: i64) {
            self.0 = value;
        }
    }

    #[test]
    fn arithmetic_follows_precedence() {
        for (text, want) in [
            ("i + 2 * 3", 10),
            ("(i+2)*3 % 5", 3),
            ("1/0", 0),
            ("i >= 4 && !0", 1),
            ("i++ + i", 9),
            ("i += 3, i * 2", 14),
            ("i > 3 ? 10 - 2 - 1 : 0", 7),
            ("2 ** 3 ** 0 + 0x10", 18),
        ] {
            assert_eq!(sum(text, &mut Four(4)), want, "{text}");
        }
    }
}
