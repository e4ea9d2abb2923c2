//! SQL tokenizer and expression evaluator.

use base::glob;

/// A SQL token.
#[derive(Clone, Debug, PartialEq)]
pub enum Token {
    /// An identifier, keyword or operator.
    Word(String),
    /// A quoted identifier.
    Name(String),
    /// A string literal.
    Text(String),
    /// A numeric literal.
    Number(String),
}

/// A value; `None` is NULL.
pub type Cell = Option<String>;

/// Splits SQL into statements, returning the tokens and source text of each.
pub fn statements(text: &str, mysql: bool) -> Result<Vec<(Vec<Token>, String)>, String> {
    let chars: Vec<char> = text.chars().collect();
    let mut statements = Vec::new();
    let mut tokens = Vec::new();
    let mut statement_start = 0;
    let mut at = 0;

    while let Some(&c) = chars.get(at) {
        let rest = &chars[at..];
        let span = |fits: &dyn Fn(char) -> bool| rest.iter().take_while(|c| fits(**c)).count();
        let source = |length: usize| rest[..length].iter().collect::<String>();

        at += if c.is_whitespace() {
            1
        } else if c == '#' && mysql || rest.starts_with(&['-', '-']) {
            span(&|c| c != '\n')
        } else if rest.starts_with(&['/', '*']) {
            let length = rest[2..].windows(2).position(|pair| pair == ['*', '/']);
            let length = length.ok_or_else(|| source(rest.len()))?;
            tokens.extend(versioned(&rest[2..2 + length].iter().collect::<String>()));
            length + 4
        } else if c == ';' {
            statements
                .push((std::mem::take(&mut tokens), chars[statement_start..at].iter().collect()));
            statement_start = at + 1;
            1
        } else if matches!(c, '\'' | '"' | '`') {
            let (text, length) = quoted(rest, mysql).ok_or_else(|| source(rest.len()))?;
            let is_text = c == '\'' || c == '"' && mysql;
            tokens.push(if is_text { Token::Text(text) } else { Token::Name(text) });
            length
        } else if c.is_ascii_digit() {
            let length = span(&|c| c.is_ascii_digit() || c == '.');
            tokens.push(Token::Number(source(length)));
            length
        } else {
            let length = match rest {
                _ if c.is_alphanumeric() || matches!(c, '_' | '@') => {
                    span(&|c| c.is_alphanumeric() || matches!(c, '_' | '@' | '$'))
                }
                ['<' | '>' | '!', '=', ..] | ['<', '>', ..] | ['|', '|', ..] | [':', ':', ..] => 2,
                _ => 1,
            };
            tokens.push(Token::Word(source(length)));
            length
        };
    }

    statements.push((tokens, chars[statement_start..].iter().collect()));
    statements.retain(|(tokens, _)| !tokens.is_empty());
    Ok(statements)
}

/// Reads the quoted text that `chars` starts with. Returns its value and its length with the quotes,
/// or `None` if it isn't closed.
fn quoted(chars: &[char], mysql: bool) -> Option<(String, usize)> {
    let quote = chars[0];
    let mut text = String::new();
    let mut at = 1;
    loop {
        let (character, length) = match chars[at..] {
            [] => return None,
            [first, second, ..] if first == quote && second == quote => (quote, 2),
            [first, ..] if first == quote => return Some((text, at + 1)),
            ['\\', 'n', ..] if mysql => ('\n', 2),
            ['\\', escaped, ..] if mysql => (escaped, 2),
            [first, ..] => (first, 1),
        };
        text.push(character);
        at += length;
    }
}

/// Returns the tokens of a comment that MySQL runs, such as `/*!32312 IF NOT EXISTS*/`.
///
/// Most of those in a dump set session variables or table options, which have no effect here.
fn versioned(comment: &str) -> Vec<Token> {
    let code = comment.strip_prefix('!').unwrap_or_default();
    let code = code.trim_start_matches(|c: char| c.is_ascii_digit() || c == ' ');
    if !code.starts_with("IF ") && !code.starts_with("DROP ") {
        return Vec::new();
    }
    statements(code, true).into_iter().flatten().flat_map(|(tokens, _)| tokens).collect()
}

/// A cursor over the tokens of a statement.
pub struct Reader<'a> {
    /// The tokens.
    pub tokens: &'a [Token],
    /// The index of the next token.
    pub at: usize,
}

impl Reader<'_> {
    /// Returns the next unquoted word in lowercase, or an empty string for any other token or at
    /// the end.
    pub fn peek(&self) -> String {
        match self.tokens.get(self.at) {
            Some(Token::Word(word)) => word.to_lowercase(),
            _ => String::new(),
        }
    }

    /// Consumes the given space-separated words if they come next.
    pub fn take(&mut self, words: &str) -> bool {
        let before = self.at;
        for word in words.split(' ') {
            if self.peek() != word {
                self.at = before;
                return false;
            }
            self.at += 1;
        }
        true
    }

    /// Consumes an identifier. The error is the token index.
    pub fn name(&mut self) -> Result<String, usize> {
        let name = match self.tokens.get(self.at) {
            Some(Token::Name(name)) => name.clone(),
            Some(Token::Word(word))
                if word.starts_with(|c: char| c.is_alphabetic() || c == '_') =>
            {
                word.clone()
            }
            _ => return Err(self.at),
        };
        self.at += 1;
        Ok(name)
    }

    /// Consumes a required word or operator. The error is the token index.
    pub fn expect(&mut self, word: &str) -> Result<(), usize> {
        if self.take(word) { Ok(()) } else { Err(self.at) }
    }

    /// Returns whether all tokens are consumed.
    pub fn done(&self) -> bool {
        self.at >= self.tokens.len()
    }
}

/// The scope in which an expression is evaluated.
pub trait Row {
    /// Returns the value of a column.
    fn column(&self, name: &str) -> Option<Cell>;
    /// Returns the value of a function without arguments, or of a `@@name` variable.
    fn fact(&self, name: &str) -> Option<String>;
}

/// An error in evaluating an expression.
#[derive(Debug, PartialEq)]
pub enum EvalError {
    /// An unexpected token at this index.
    Syntax(usize),
    /// An unknown column.
    Column(String),
    /// An unknown function.
    Function(String),
}

impl From<usize> for EvalError {
    fn from(at: usize) -> EvalError {
        EvalError::Syntax(at)
    }
}

type Value = Result<Cell, EvalError>;

fn truth(yes: bool) -> Cell {
    Some(i32::from(yes).to_string())
}

/// Returns whether a value is truthy.
pub fn holds(cell: &Cell) -> bool {
    cell.as_deref().is_some_and(|text| !matches!(text, "" | "0" | "f" | "false" | "FALSE"))
}

/// Compares two values, numerically if both are numbers.
pub fn order(a: &str, b: &str) -> std::cmp::Ordering {
    match (a.parse::<f64>(), b.parse::<f64>()) {
        (Ok(a), Ok(b)) => a.total_cmp(&b),
        _ => a.cmp(b),
    }
}

/// Parses and evaluates the next expression. `OR` has the lowest precedence.
pub fn value(r: &mut Reader<'_>, row: &dyn Row) -> Value {
    let mut left = all(r, row)?;
    while r.take("or") {
        let right = all(r, row)?;
        left = truth(holds(&left) || holds(&right));
    }
    Ok(left)
}

fn all(r: &mut Reader<'_>, row: &dyn Row) -> Value {
    let mut left = compared(r, row)?;
    while r.take("and") {
        let right = compared(r, row)?;
        left = truth(holds(&left) && holds(&right));
    }
    Ok(left)
}

fn compared(r: &mut Reader<'_>, row: &dyn Row) -> Value {
    if r.take("not") {
        return Ok(truth(!holds(&compared(r, row)?)));
    }

    let left = sum(r, row)?;
    if r.take("is") {
        let is_negated = r.take("not");
        r.expect("null")?;
        return Ok(truth(left.is_none() != is_negated));
    }

    let is_negated = r.take("not");
    if r.take("like") || r.take("ilike") {
        let pattern = sum(r, row)?.unwrap_or_default().replace('%', "*").replace('_', "?");
        return Ok(
            left.map(|text| i32::from(glob::matches(&pattern, &text) != is_negated).to_string())
        );
    }
    if r.take("in") {
        r.expect("(")?;
        let mut is_member = false;
        loop {
            is_member |= value(r, row)? == left;
            if !r.take(",") {
                break;
            }
        }
        r.expect(")")?;
        return Ok(truth(is_member != is_negated));
    }

    let operator = r.peek();
    if !matches!(operator.as_str(), "=" | "<" | ">" | "<=" | ">=" | "<>" | "!=") {
        return Ok(left);
    }
    r.at += 1;
    let right = sum(r, row)?;
    let (Some(left), Some(right)) = (left, right) else { return Ok(None) };

    let order = order(&left, &right);
    Ok(truth(match operator.as_str() {
        "=" => order.is_eq(),
        "<" => order.is_lt(),
        ">" => order.is_gt(),
        "<=" => order.is_le(),
        ">=" => order.is_ge(),
        _ => order.is_ne(),
    }))
}

fn sum(r: &mut Reader<'_>, row: &dyn Row) -> Value {
    let mut left = single(r, row)?;
    loop {
        let sign = r.peek();
        if !matches!(sign.as_str(), "+" | "-" | "*" | "/" | "%" | "||") {
            return Ok(left);
        }
        r.at += 1;
        let right = single(r, row)?;
        let (Some(a), Some(b)) = (left, right) else { return Ok(None) };
        if sign == "||" {
            left = Some(a + &b);
            continue;
        }
        let number = |text: &str| text.parse::<f64>().unwrap_or(0.0);
        let (a, b) = (number(&a), number(&b));
        let result = match sign.as_str() {
            "+" => a + b,
            "-" => a - b,
            "*" => a * b,
            "/" => a / b,
            _ => a % b,
        };
        left = result.is_finite().then(|| result.to_string());
    }
}

fn single(r: &mut Reader<'_>, row: &dyn Row) -> Value {
    let Some(token) = r.tokens.get(r.at) else { return Err(EvalError::Syntax(r.at)) };
    r.at += 1;
    let word = match token {
        Token::Text(text) | Token::Number(text) => return cast(r, Some(text.clone())),
        Token::Name(name) => return named(r, name, row),
        Token::Word(word) => word,
    };

    match word.to_lowercase().as_str() {
        "(" => {
            let inner = value(r, row)?;
            r.expect(")")?;
            cast(r, inner)
        }
        "-" => Ok(single(r, row)?.map(|text| format!("-{text}"))),
        "null" | "default" => Ok(None),
        "true" | "false" => Ok(truth(word.eq_ignore_ascii_case("true"))),
        lower if word.starts_with(|c: char| c.is_alphabetic() || matches!(c, '_' | '@')) => {
            if !r.take("(") {
                return match row.fact(lower).filter(|_| row.column(word).is_none()) {
                    Some(fact) => Ok(Some(fact)),
                    None => named(r, word, row),
                };
            }
            function(lower, arguments(r, row)?, row)
        }
        _ => Err(EvalError::Syntax(r.at - 1)),
    }
}

/// Evaluates the arguments of a call, up to and including its closing parenthesis.
fn arguments(r: &mut Reader<'_>, row: &dyn Row) -> Result<Vec<Cell>, EvalError> {
    let mut args = Vec::new();
    while !r.take(")") {
        args.push(value(r, row)?);
        r.take(",");
        if r.done() {
            return Err(EvalError::Syntax(r.at));
        }
    }
    Ok(args)
}

/// Skips casts such as `'7'::int`, leaving the value unchanged.
fn cast(r: &mut Reader<'_>, cell: Cell) -> Value {
    while r.take("::") {
        r.name()?;
    }
    Ok(cell)
}

fn named(r: &mut Reader<'_>, name: &str, row: &dyn Row) -> Value {
    let mut name = name.to_string();
    while r.take(".") {
        name = r.name()?;
    }
    let found = row.column(&name).ok_or(EvalError::Column(name))?;
    cast(r, found)
}

fn function(name: &str, args: Vec<Cell>, row: &dyn Row) -> Value {
    let first = args.first().cloned().flatten();
    Ok(match name {
        "concat" => Some(args.into_iter().flatten().collect()),
        "upper" | "ucase" => first.map(|text| text.to_uppercase()),
        "lower" | "lcase" => first.map(|text| text.to_lowercase()),
        "length" | "char_length" => first.map(|text| text.chars().count().to_string()),
        "coalesce" | "ifnull" => args.into_iter().flatten().next(),
        _ => match row.fact(name) {
            Some(fact) => Some(fact),
            None => return Err(EvalError::Function(name.into())),
        },
    })
}
