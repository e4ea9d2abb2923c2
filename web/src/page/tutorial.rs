//! The page's copy of the open tutorial.

use std::collections::BTreeMap;
use std::rc::Rc;

use protocol::{
    ChapterSection, ChapterText, CourseCheck, LinkTarget, TextNode, TutorialContents,
    TutorialMessage,
};
use yew::AttrValue;

use super::{Activity, Page, Screen, Tab};

/// The open tutorial.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct TutorialState {
    /// The course and the student's progress.
    pub contents: Rc<TutorialContents>,
    /// The current chapter.
    pub text: Rc<ChapterText>,
    /// The source of each image that the current chapter may show, by its path or address. That is a `data:`
    /// URL for a file of the course, and the address itself for an image on another host.
    pub images: Rc<BTreeMap<String, AttrValue>>,
    /// The [`TutorialState::course_key`] for which the student has allowed images from other hosts.
    pub image_consent: Option<AttrValue>,
    /// Whether the chapter and its images have arrived.
    pub is_loaded: bool,
    /// The course check, which replaces the chapter while it's open.
    pub check: Option<Rc<CourseCheck>>,
    /// The `cd` to the chapter's directory, until the terminal has run it.
    pub change_directory: Option<AttrValue>,
    /// The anchor of the heading being read.
    pub anchor: AttrValue,
    /// The scenes that the student chose in this chapter, by anchor. `None` is their own cluster.
    pub chosen_scenes: Rc<BTreeMap<String, Option<usize>>>,
    /// The files of the chapter's own scenes.
    pub scene_files: Rc<Vec<String>>,
    /// The scene file that runs the chapter's commands, from its arrival until the slides open.
    pub command_scene: Option<AttrValue>,
}

/// What the student does in the text of a chapter.
#[derive(Clone, Debug)]
pub enum TutorialAction {
    /// Reads the section with this anchor.
    Read(AttrValue),
    /// Shows a scene beside the current section, or the student's own cluster for `None`.
    ChooseScene(Option<usize>),
    /// Notes that the terminal has been given [`TutorialState::change_directory`].
    DirectoryChanged,
    /// Allows images from other hosts in the course with this [`TutorialState::course_key`].
    AllowWebImages(String),
}

impl TutorialState {
    /// Returns the section being read. A heading without text stands for the next one.
    pub fn section(&self) -> Option<&ChapterSection> {
        let sections = &self.text.sections;
        let index = sections.iter().position(|section| self.anchor == section.anchor);
        let (earlier, later) = sections.split_at(index.unwrap_or_default());
        later.iter().chain(earlier.iter().rev()).find(|section| section.has_content())
    }

    /// Returns the scene that is shown beside a section.
    pub fn scene_of(&self, section: &ChapterSection) -> Option<usize> {
        self.chosen_scenes.get(&section.anchor).copied().unwrap_or(section.live_scene())
    }

    /// Returns whether the chapter's headings or comments select any scene.
    pub fn has_scenes(&self) -> bool {
        self.text.sections.iter().any(|section| section.live_scene().is_some())
    }

    /// Returns what tells this course from the others that a tab may open.
    pub fn course_key(&self) -> String {
        let TutorialContents { source, title, progress, .. } = &*self.contents;
        format!("{source}\n{}\n{title}", progress.folder)
    }

    /// Returns the addresses of the chapter's images on other hosts. The page loads only those with HTTPS.
    pub fn web_images(&self) -> Vec<&str> {
        let mut addresses = Vec::new();
        let notes = self.text.sections.iter().map(|section| &section.notes);
        for nodes in self.text.nodes.iter().chain(notes) {
            TextNode::visit(nodes, &mut |node| {
                if let TextNode::Image(LinkTarget::External(address), _) = node
                    && address.starts_with("https://")
                {
                    addresses.push(address.as_str());
                }
            });
        }
        addresses
    }

    /// Lets the chapter show its images from other hosts, if the student has allowed that for this course.
    fn add_web_images(&mut self) {
        if self.image_consent.as_deref() != Some(&self.course_key()) {
            return;
        }

        let addresses: Vec<String> = self.web_images().into_iter().map(String::from).collect();
        let images = Rc::make_mut(&mut self.images);
        for address in addresses {
            images.insert(address.clone(), address.into());
        }
    }

    fn set_text(&mut self, text: ChapterText) {
        // The same chapter arrives again after each edit.
        if text.path != self.text.path {
            self.is_loaded = false;
            self.images = Rc::default();
            self.anchor = self.contents.progress.anchor.clone().into();
            self.chosen_scenes = Rc::default();
        }
        self.scene_files = Rc::new(text.scenes.iter().map(|scene| scene.text.clone()).collect());
        self.command_scene = None;
        self.text = Rc::new(text);
        self.add_web_images();
    }
}

impl Page {
    /// Returns the scene that takes the place of the student's diagram and terminal.
    pub fn tutorial_scene(&self) -> Option<usize> {
        let tutorial = self.shown_tutorial().filter(|tutorial| tutorial.check.is_none())?;
        let section = tutorial.section()?;
        let has_place = self.shows(Tab::Diagram) && self.edited_scene().is_none();
        if has_place { tutorial.scene_of(section) } else { None }
    }

    pub(super) fn apply_tutorial(&mut self, action: TutorialAction) {
        let Activity::Tutorial(tutorial) = &mut self.activity else { return };
        match action {
            TutorialAction::Read(anchor) => tutorial.anchor = anchor,
            TutorialAction::DirectoryChanged => tutorial.change_directory = None,
            TutorialAction::AllowWebImages(course) => {
                tutorial.image_consent = Some(course.into());
                tutorial.add_web_images();
            }
            TutorialAction::ChooseScene(scene) => {
                let Some(anchor) = tutorial.section().map(|section| section.anchor.clone()) else {
                    return;
                };
                Rc::make_mut(&mut tutorial.chosen_scenes).insert(anchor, scene);

                if scene.is_some() {
                    self.reveal(Tab::Diagram);
                }
            }
        }
    }

    /// Shows the student's own cluster, if they ask for one of its tabs that a scene covers.
    pub(super) fn leave_scene_for(&mut self, tab: Tab) {
        if self.tutorial_scene().is_some() && !matches!(tab, Tab::Diagram | Tab::Files | Tab::Text)
        {
            self.apply_tutorial(TutorialAction::ChooseScene(None));
        }
    }

    /// Returns the tutorial, if it's what the Learn panel shows.
    pub fn shown_tutorial(&self) -> Option<&TutorialState> {
        if self.screen() == Screen::Learn { self.activity.tutorial() } else { None }
    }

    pub(super) fn tutorial_changed(&mut self, message: TutorialMessage) {
        if self.activity.tutorial().is_none()
            && matches!(message, TutorialMessage::Contents(Some(_)))
        {
            self.enter(Activity::Tutorial(TutorialState::default()));
        }
        let Activity::Tutorial(tutorial) = &mut self.activity else { return };

        match message {
            TutorialMessage::Contents(None) => {
                let was_writing = self.shows(Tab::Files);
                self.enter(Activity::Playground);
                // The playground has a layout of its own, in which the editor should stay in front.
                if was_writing {
                    self.open_tab(Tab::Files);
                }
            }
            TutorialMessage::CommandScene(text) => tutorial.command_scene = Some(text.into()),
            TutorialMessage::Loaded => tutorial.is_loaded = true,
            TutorialMessage::Contents(Some(contents)) => tutorial.contents = contents.into(),
            TutorialMessage::Chapter(text) => {
                let is_revised = tutorial.is_loaded;
                tutorial.set_text(*text);
                // The user has dropped the notes that a page covers.
                if is_revised && self.screen().covers_cluster() {
                    self.navigation.push_mode(None);
                }
            }
            TutorialMessage::Image(path, url) => {
                Rc::make_mut(&mut tutorial.images).insert(path, url.into());
            }
            TutorialMessage::ChangeDirectory(line) => {
                tutorial.change_directory = Some(line.into());
            }
            TutorialMessage::Check(check) => tutorial.check = check.map(Rc::from),
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::page::LayoutAction;

    /// Returns a page that shows a group's heading, a section with a scene and one with commands.
    fn page() -> Page {
        let section =
            |anchor: &str| ChapterSection { anchor: anchor.into(), ..ChapterSection::default() };
        let sections = vec![
            section("workloads"),
            ChapterSection { scene: Some(9), ..section("pods") },
            ChapterSection { scene: Some(9), has_commands: true, ..section("lab") },
        ];

        let mut page = Page::default();
        page.tutorial_changed(TutorialMessage::Contents(Some(Box::default())));
        let text = ChapterText { sections, ..ChapterText::default() };
        page.tutorial_changed(TutorialMessage::Chapter(Box::new(text)));
        page
    }

    #[test]
    fn the_scene_follows_the_section_and_remembers_a_choice() {
        let mut page = page();
        assert_eq!(page.tutorial_scene(), Some(9));

        page.apply_tutorial(TutorialAction::ChooseScene(Some(3)));
        page.apply_tutorial(TutorialAction::Read("lab".into()));
        assert_eq!(page.tutorial_scene(), None);

        page.apply_tutorial(TutorialAction::Read("pods".into()));
        assert_eq!(page.tutorial_scene(), Some(3));
    }

    #[test]
    fn a_chapter_opens_at_its_saved_section() {
        let mut contents = TutorialContents::default();
        contents.progress.anchor = "lab".into();
        let text = ChapterText { path: "README.md".into(), ..ChapterText::default() };

        let mut page = Page::default();
        page.tutorial_changed(TutorialMessage::Contents(Some(Box::new(contents))));
        page.tutorial_changed(TutorialMessage::Chapter(Box::new(text)));
        assert_eq!(page.activity.tutorial().unwrap().anchor.as_str(), "lab");
    }

    /// Opens a chapter with one image on another host, and returns whether the image may load.
    fn shows_image(page: &mut Page, folder: &str, chapter: &str) -> bool {
        let address = format!("https://images.invalid/{folder}/{chapter}.png");
        let image = TextNode::Image(LinkTarget::External(address.clone()), String::new());
        let text = ChapterText {
            path: chapter.into(),
            nodes: Some(vec![image]),
            ..ChapterText::default()
        };
        let mut contents = TutorialContents::default();
        contents.progress.folder = folder.into();

        page.tutorial_changed(TutorialMessage::Contents(Some(Box::new(contents))));
        page.tutorial_changed(TutorialMessage::Chapter(Box::new(text)));
        page.activity.tutorial().unwrap().images.contains_key(&address)
    }

    #[test]
    fn consent_to_images_covers_one_course() {
        let mut page = Page::default();
        assert!(!shows_image(&mut page, "shop", "1.md"));

        let course = page.activity.tutorial().unwrap().course_key();
        page.apply_tutorial(TutorialAction::AllowWebImages(course));
        assert!(shows_image(&mut page, "shop", "2.md"));
        assert!(!shows_image(&mut page, "harbor", "2.md"));
    }

    #[test]
    fn the_editor_stays_in_front_when_the_tutorial_closes() {
        let mut page = page();
        page.apply_layout(LayoutAction::Reveal(Tab::Files));
        page.tutorial_changed(TutorialMessage::Contents(None));
        assert!(page.shows(Tab::Files));
    }

    #[test]
    fn the_terminal_brings_back_the_students_cluster() {
        let mut page = page();
        page.apply_layout(LayoutAction::Reveal(Tab::Terminal));
        assert_eq!(page.tutorial_scene(), None);
    }
}
