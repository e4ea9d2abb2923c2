//! Reads the size that an author gives an image.

use protocol::{ImageSize, LinkTarget, TextElement, TextNode};

use super::html::Arguments;

/// Gives an image of the course its size. Others are shown as text.
pub(super) fn sized(image: TextNode, size: Option<ImageSize>) -> TextNode {
    match size {
        Some(size) if matches!(image, TextNode::Image(LinkTarget::File(_), _)) => {
            TextNode::Element(TextElement::Sized(size), vec![image])
        }
        _ => image,
    }
}

/// Reads an `<img>`'s style, its attributes, or a utility class such as `w-40`.
pub(super) fn of_tag(tag: &Arguments<'_>) -> Option<ImageSize> {
    const CLASS_UNIT_PX: u16 = 4;

    let style = tag.get(&["style"]).unwrap_or_default().split(';');
    let declarations = style.filter_map(|declaration| declaration.split_once(':'));
    let mut lengths = declarations.chain(tag.named.iter().copied());
    lengths.find_map(|(name, value)| size(name, value)).or_else(|| {
        tag.get(&["class"])?.split(' ').find_map(|class| {
            let (name, units) = class.split_once('-')?;
            size(name, &units.parse::<u16>().ok()?.checked_mul(CLASS_UNIT_PX)?.to_string())
        })
    })
}

/// Takes Marp's `w:300` or remark's `:scale 50%` out of an image's description.
pub(super) fn split_description(description: &str) -> (String, Option<ImageSize>) {
    let description = description.replace(":scale ", "w:");
    let size_in = |word: &str| word.split_once(':').and_then(|(name, value)| size(name, value));
    let words: Vec<&str> = description.split(' ').filter(|word| size_in(word).is_none()).collect();
    let size = description.split(' ').find_map(size_in);
    (words.join(" "), size)
}

fn size(name: &str, value: &str) -> Option<ImageSize> {
    let value = value.trim().trim_end_matches([';', ',']);
    let unit = value.trim_start_matches(|c: char| c.is_ascii_digit() || c == '.');
    let number: f32 = value.strip_suffix(unit)?.parse().ok()?;
    let factor = match unit {
        "" | "px" | "%" => 1.0,
        "em" | "rem" => 16.0,
        "cm" => 37.8,
        "in" => 96.0,
        _ => return None,
    };

    let length = (number * factor) as u16;
    match name.trim() {
        "w" | "width" if unit == "%" => Some(ImageSize::Percent(length)),
        "w" | "width" => Some(ImageSize::Width(length)),
        "h" | "height" if unit != "%" => Some(ImageSize::Height(length)),
        _ => None,
    }
}
