//! Lists what a chapter tells the student to do, in the order in which a student does it.

use protocol::{CommandBlock, LinkTarget, TextElement, TextNode, YamlToken};

use super::{command_kind, output, wording};
use crate::commands;
use crate::files::Files;
use crate::markdown::only_exercises;

/// How many paragraphs before and after a block can announce its error.
const NEARBY_PARAGRAPHS: usize = 2;

/// One thing to do.
#[derive(Clone, PartialEq, Eq)]
pub(super) enum Action {
    BeginSection,
    /// A command from a block.
    Run(String),
    /// A command in a sentence, which may be only an example.
    Mention(String),
    Save {
        name: String,
        text: String,
    },
    /// A manifest without a file name.
    Show(String),
    /// A change that the text describes, and that only a person can make.
    Edit,
}

/// What a part of a chapter is for.
#[derive(Clone, Copy, Default, PartialEq, Eq)]
pub(super) enum Role {
    #[default]
    Main,
    Solution,
    Verification,
    Optional,
    Cleanup,
}

/// What the text says about how a command ends.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum Expectation {
    Success,
    /// The text around it speaks of an error.
    PossibleFailure,
    Failure,
}

#[derive(Clone)]
pub(super) struct Step {
    pub action: Action,
    pub role: Role,
    pub expectation: Expectation,
    /// Whether the text shows a table as its output.
    pub shows_table: bool,
    /// Whether **Run** enters it right after the command before it.
    pub continues_block: bool,
    /// Whether its block has **Fill in** in place of **Run**.
    pub needs_filling: bool,
    /// The index of the chapter's top-level node that it's in.
    pub node: usize,
}

impl Step {
    fn new(action: Action, role: Role, node: usize) -> Step {
        let expectation = Expectation::Success;
        Step {
            action,
            role,
            expectation,
            shows_table: false,
            continues_block: false,
            needs_filling: false,
            node,
        }
    }

    /// Returns whether the chapter can work even if this step doesn't.
    pub fn is_optional(&self) -> bool {
        matches!(self.role, Role::Optional | Role::Cleanup)
    }

    pub fn command(&self) -> Option<&str> {
        if let Action::Run(command) = &self.action { Some(command) } else { None }
    }
}

/// A chapter's steps, and what else the check needs from its text.
#[derive(Clone, Default)]
pub(super) struct Plan {
    pub steps: Vec<Step>,
    /// The text, the comments and the sample output, with a line for each paragraph.
    pub prose: String,
    /// How many blocks mention kubectl, but weren't read as commands.
    pub unplayed_blocks: u32,
    /// How many blocks with kubectl are in the tabs that the check doesn't follow.
    pub alternative_blocks: u32,
    /// Whether the commands, if any, are all in sentences.
    pub has_no_blocks: bool,
    /// Whether the commands are in another order than in the text.
    pub is_reordered: bool,
    /// The names that the lookup replaced in commands, with their paths.
    pub found_files: Vec<(String, String)>,
    /// The Markdown files that the text links to.
    pub linked_pages: Vec<String>,
    /// Whether the text sends the student to an application's page.
    pub opens_browser: bool,
    /// The manifests without a file name whose application the text then tells the student to view.
    pub viewed_manifests: String,
    /// Whether the text sends the student to a service outside the cluster, to see what a change did.
    pub has_outside_result: bool,
    /// Whether the text has a verification that isn't a command for the terminal.
    pub has_unplayed_verification: bool,
}

/// Returns a chapter's plan.
pub(super) fn plan(nodes: &[TextNode]) -> Plan {
    let mut reader = Reader::default();
    for (index, node) in nodes.iter().enumerate() {
        reader.node = index;
        reader.read(std::slice::from_ref(node));
    }
    reader.end_passage(false);

    let mut plan = reader.plan;
    plan.has_no_blocks = plan.steps.iter().all(|step| step.command().is_none());
    promote(&mut plan.steps);

    let written = plan.steps.clone();
    move_solutions(&mut plan.steps);
    move_cleanup(&mut plan.steps);
    let played = plan.steps.iter().filter_map(Step::command);
    plan.is_reordered = !played.eq(written.iter().filter_map(Step::command));
    plan
}

#[derive(Default)]
struct Reader {
    plan: Plan,
    /// The index of the current top-level node.
    node: usize,
    /// The level and the role of each heading above the current text.
    headings: Vec<(u8, Role)>,
    heading: String,
    role: Role,
    /// Where the text since the last block or heading starts in the plan's prose.
    passage_start: usize,
    /// Where the last block's commands start among the steps, until the text after it has been read.
    last_block: Option<usize>,
}

impl Reader {
    fn read(&mut self, nodes: &[TextNode]) {
        for node in nodes {
            match node {
                TextNode::Heading { level, children, .. } => self.begin_section(*level, children),
                TextNode::Details { summary, children } => {
                    let outer = self.role;
                    self.role = nested_role(outer, &TextNode::plain_text(summary));

                    // Its headings are its own, whatever their level.
                    let headings = std::mem::replace(&mut self.headings, vec![(0, self.role)]);
                    self.read(children);
                    self.headings = headings;
                    self.role = outer;
                }
                TextNode::Element(TextElement::OtherTab, children) => {
                    self.plan.alternative_blocks += count_kubectl_blocks(children);
                }
                TextNode::Commands(block) => self.add_block(block),
                TextNode::Yaml { tokens, is_manifest, file_name } => {
                    let introduction = self.end_passage(true);
                    let text = YamlToken::file_text(tokens);
                    match file_name {
                        Some(name) => self.push(Action::Save { name: name.clone(), text }),
                        None if *is_manifest => self.push(Action::Show(text)),
                        None if wording::asks_for_edit(&introduction, true) => {
                            self.push(Action::Edit);
                        }
                        None => {}
                    }
                }
                TextNode::CodeBlock(code) => {
                    self.note_tables(code);
                    self.plan.unplayed_blocks += u32::from(code.contains("kubectl "));
                    self.plan.prose.extend([code.replace('\n', " ").as_str(), "\n"]);
                }
                TextNode::Code(code) => {
                    let lead = self.plan.prose.rsplit('\n').next().unwrap_or_default();
                    let is_cloud_step =
                        command_kind::needs_cloud(code) && wording::asks_to_run(lead);
                    self.plan.prose += code;
                    if is_cloud_step {
                        self.push(Action::Run(code.clone()));
                    } else if code.contains(' ') && commands::is_command(code) {
                        self.push(Action::Mention(code.clone()));
                    }
                }
                TextNode::Text(text) => {
                    // Code in a form that isn't understood ends up as text.
                    let is_code = text.starts_with("kubectl ") && text.contains(" -")
                        || text.contains("```") && text.contains("kubectl ");
                    self.plan.unplayed_blocks += u32::from(is_code);
                    self.plan.prose += &text.replace('\n', " ");
                }
                TextNode::Link(target, children) => {
                    match target {
                        LinkTarget::Chapter(path, _) => self.plan.linked_pages.push(path.clone()),
                        LinkTarget::Cluster(_) => self.plan.opens_browser = true,
                        LinkTarget::File(_) | LinkTarget::External(_) => {}
                    }
                    self.read(children);
                }
                TextNode::Element(
                    TextElement::Paragraph | TextElement::Item | TextElement::Row,
                    children,
                ) => {
                    let start = self.plan.prose.len();
                    self.read(children);
                    self.end_paragraph(start, children);
                }
                other => self.read(other.children()),
            }
        }
    }

    /// Notes where the paragraph at `start` in the prose tells the student to look for the result.
    fn end_paragraph(&mut self, start: usize, children: &[TextNode]) {
        let plan = &mut self.plan;
        plan.prose.push('\n');
        let paragraph = &plan.prose[start..];

        if wording::asks_to_view(paragraph) {
            plan.opens_browser = true;
            if let Some(Step { action: Action::Show(manifest), .. }) = plan.steps.last() {
                plan.viewed_manifests += manifest;
            }
        }
        if matches!(self.role, Role::Optional | Role::Cleanup) {
            return;
        }

        let deploys =
            |line: &str| commands::applied_path(line).is_some() || line.starts_with("helm ");
        plan.has_outside_result |= wording::asks_to_look_outside(paragraph)
            && plan.steps.iter().filter_map(Step::command).any(deploys);

        // A paragraph that ends with its code has no block after it to play instead.
        let last = children.iter().rfind(|node| !matches!(node, TextNode::Text(_)));
        if let Some(TextNode::Code(code)) = last
            && code.contains(' ')
            && !paragraph.trim_end().ends_with(':')
            && wording::asks_to_verify(paragraph)
        {
            match plan.steps.last_mut() {
                Some(step) if step.action == Action::Mention(code.clone()) => {
                    step.action = Action::Run(code.clone());
                }
                _ => plan.has_unplayed_verification |= !commands::is_command(code),
            }
        }
    }

    fn push(&mut self, action: Action) {
        self.plan.steps.push(Step::new(action, self.role, self.node));
    }

    fn begin_section(&mut self, level: u8, title: &[TextNode]) {
        if wording::asks_for_edit(&self.end_passage(false), false) {
            self.push(Action::Edit);
        }

        // The chapter's title, such as "Lab 9: Troubleshooting", says nothing about its parts.
        let is_title = self.plan.steps.is_empty() && self.heading.is_empty() && level == 1;
        self.heading = TextNode::plain_text(title);
        self.headings.retain(|(outer, _)| *outer < level);
        let outer = self.headings.last().map_or(Role::Main, |(_, role)| *role);
        self.role = if is_title { Role::Main } else { nested_role(outer, &self.heading) };
        self.headings.push((level, self.role));

        self.plan.prose.extend([self.heading.as_str(), "\n"]);
        self.passage_start = self.plan.prose.len();
        self.push(Action::BeginSection);
    }

    /// Lets the text since the last block comment on that block. Returns its last paragraphs.
    fn end_passage(&mut self, has_next_block: bool) -> String {
        let passage = &self.plan.prose[self.passage_start..];
        let paragraphs: Vec<&str> = passage.lines().filter(|it| !it.trim().is_empty()).collect();
        let introduction =
            paragraphs[paragraphs.len().saturating_sub(NEARBY_PARAGRAPHS)..].join("\n");

        // The last sentence before a block is about that block.
        let mut remarks = paragraphs[..paragraphs.len().min(NEARBY_PARAGRAPHS)].join("\n");
        if has_next_block && paragraphs.len() <= NEARBY_PARAGRAPHS && remarks.ends_with(':') {
            remarks.truncate(remarks.rfind('\n').max(remarks.rfind(". ")).unwrap_or(0));
        }

        if let Some(start) = self.last_block.take().filter(|_| wording::mentions_failure(&remarks))
        {
            for step in &mut self.plan.steps[start..] {
                if step.expectation == Expectation::Success {
                    step.expectation = Expectation::PossibleFailure;
                }
            }
        }
        self.passage_start = self.plan.prose.len();
        introduction
    }

    /// Marks the listings of the last block, if its sample output has a table for each of them.
    fn note_tables(&mut self, sample: &str) {
        let Some(start) = self.last_block else { return };
        let is_listing = |step: &&mut Step| step.command().is_some_and(|it| it.contains(" get "));
        let listings: Vec<&mut Step> =
            self.plan.steps[start..].iter_mut().filter(is_listing).collect();

        let tables = sample.lines().filter(|line| line.trim_start().starts_with("NAME")).count();
        if tables >= listings.len() && !output::is_empty_list(sample) {
            for step in listings {
                step.shows_table = true;
            }
        }
    }

    fn add_block(&mut self, block: &CommandBlock) {
        let introduction = self.end_passage(true);
        if wording::asks_for_edit(&introduction, false) {
            self.push(Action::Edit);
        }

        let lead = introduction.lines().next_back().unwrap_or_default();
        let is_optional = self.role != Role::Cleanup && wording::is_conditional(lead);
        let role = if is_optional { Role::Optional } else { self.role };
        let shows_error = block.output.lines().any(output::is_error);
        let may_fail = shows_error
            || wording::mentions_failure(&introduction)
            || wording::mentions_failure(&self.heading);

        // The sentence only announced the first command.
        let announcement = block.commands.first().cloned().map(Action::Mention);
        self.plan.steps.pop_if(|last| Some(&last.action) == announcement.as_ref());
        self.last_block = Some(self.plan.steps.len());

        let mut rest = block.script.as_str();
        let written_commands = commands::split(&block.script);
        for (index, (command, written)) in block.commands.iter().zip(written_commands).enumerate() {
            let (before, after) = rest.split_once(written.as_str()).unwrap_or(("", rest));
            rest = after;

            let above = before.rsplit("\n\n").next().unwrap_or_default();
            let beside = command.lines().next_back().and_then(|line| line.split_once(" # "));
            let comments = format!("{above}\n{}", beside.unwrap_or_default().1);
            let below = after.lines().skip(1).take_while(|line| line.starts_with('#'));
            let below: Vec<&str> = below.collect();

            let sentence = lead.rsplit(". ").next().filter(|_| block.commands.len() == 1);
            let is_certain = wording::promises_failure(&comments)
                || sentence.is_some_and(wording::promises_failure);
            let expectation = if is_certain {
                Expectation::Failure
            } else if may_fail || wording::mentions_failure(&(comments + "\n" + &below.join("\n")))
            {
                Expectation::PossibleFailure
            } else {
                Expectation::Success
            };
            let step = Step::new(Action::Run(command.clone()), role, self.node);
            self.plan.steps.push(Step {
                expectation,
                continues_block: index > 0,
                needs_filling: block.has_placeholder,
                ..step
            });
        }
        self.note_tables(&block.output);
        self.plan.found_files.extend_from_slice(&block.found_files);

        let comments = block.script.lines().filter_map(|line| Some(line.split_once("# ")?.1));
        for line in comments.chain(block.output.lines()) {
            self.plan.prose.extend([line, "\n"]);
        }
        self.passage_start = self.plan.prose.len();

        let has_lost_command = block.output.lines().any(|line| line.starts_with("kubectl "));
        self.plan.unplayed_blocks += u32::from(has_lost_command);
    }
}

fn count_kubectl_blocks(nodes: &[TextNode]) -> u32 {
    let mut count = 0;
    TextNode::visit(nodes, &mut |node| match node {
        TextNode::Commands(block) => count += u32::from(block.script.contains("kubectl ")),
        TextNode::CodeBlock(code) => count += u32::from(code.contains("kubectl ")),
        _ => {}
    });
    count
}

/// Returns the role of a section or of collapsed text, inside a part with the role `outer`.
fn nested_role(outer: Role, title: &str) -> Role {
    match (outer, wording::role(title)) {
        (Role::Optional, _) | (Role::Solution, Some(Role::Verification)) | (_, None) => outer,
        (_, Some(role)) => role,
    }
}

/// Finds the work in a chapter that has it only in sentences, or only in challenges.
fn promote(steps: &mut Vec<Step>) {
    if steps.iter().all(|step| step.command().is_none()) {
        for step in steps.iter_mut() {
            // `kubectl apply` needs its file, and a shorter command is only named.
            if let Action::Mention(line) = &step.action
                && line.starts_with("kubectl ")
                && !line.starts_with("kubectl apply ")
                && line.split(' ').count() > 2
            {
                step.action = Action::Run(line.clone());
            }
        }

        // Such a chapter describes the rest of its work in words too.
        if steps.iter().any(|step| step.command().is_some()) {
            steps.insert(0, Step::new(Action::Edit, Role::Main, 0));
        }
    }

    if steps.iter().all(|step| step.command().is_none() || step.is_optional()) {
        for step in steps.iter_mut().filter(|step| step.role == Role::Optional) {
            step.role = Role::Main;
        }
    }
}

/// Moves each solution before the verification and the cleanup that the text puts above it.
fn move_solutions(steps: &mut Vec<Step>) {
    let mut postponed = Vec::new();
    for step in std::mem::take(steps) {
        match step.role {
            Role::Main => {
                steps.append(&mut postponed);
                steps.push(step);
            }
            Role::Solution => steps.push(step),
            Role::Optional if postponed.is_empty() => steps.push(step),
            Role::Optional | Role::Verification | Role::Cleanup => postponed.push(step),
        }
    }
    steps.append(&mut postponed);
}

/// Moves the final cleanup after the optional parts. One between two exercises stays where it is.
fn move_cleanup(steps: &mut Vec<Step>) {
    let is_work =
        |step: &Step| step.command().is_some() && matches!(step.role, Role::Main | Role::Solution);
    let tail = steps.split_off(steps.iter().rposition(is_work).map_or(0, |last| last + 1));
    steps.extend(tail.iter().filter(|step| step.role != Role::Cleanup).cloned());
    steps.extend(tail.into_iter().filter(|step| step.role == Role::Cleanup));
}

/// Returns a chapter of a slide deck without the commands outside its exercises.
pub(super) fn exercises(path: &str, files: &dyn Files) -> Vec<TextNode> {
    crate::chapter(path, &ExerciseFiles { files, path }).nodes
}

/// A course in which one chapter is reduced to its exercises.
struct ExerciseFiles<'a> {
    files: &'a dyn Files,
    path: &'a str,
}

impl Files for ExerciseFiles<'_> {
    fn paths(&self) -> &[String] {
        self.files.paths()
    }

    fn read(&self, path: &str) -> Option<String> {
        let text = self.files.read(path)?;
        Some(if path == self.path { only_exercises(&text) } else { text })
    }
}
