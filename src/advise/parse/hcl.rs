//! Parses HCL 2 with `hcl-edit`, and falls back to [HCL 1](super::hcl1). `hcl-edit` adds 130 kB to the packed page;
//! `hcl-rs` would add 210 kB.

use super::hcl1;
use super::template::{FILE_TEXT, UNRESOLVED};
use super::tree::{Fault, Tree};
use hcl_edit::expr::{Expression, ObjectKey};
use hcl_edit::parser::parse_body;
use hcl_edit::structure::{Body, Structure};

/// Returns the tree and the first syntax error. `hcl-edit` limits the nesting depth itself.
pub fn parse(text: &str) -> Result<(Tree, Option<Fault>), Fault> {
    parse_body(text).map_or_else(|_| hcl1::parse(text), |body| Ok((from_body(&body), None)))
}

pub fn is_valid(text: &str) -> bool {
    parse_body(text).is_ok()
}

fn from_body(body: &Body) -> Tree {
    let entry = |structure: &Structure| match structure {
        Structure::Attribute(attribute) => (attribute.key.as_str().to_string(), from_expression(&attribute.value)),
        Structure::Block(block) => {
            let labels = block.labels.iter().map(|label| label.as_str().to_string());
            (block.ident.as_str().to_string(), from_body(&block.body).under(labels))
        }
    };
    Tree::Map(body.iter().map(entry).collect())
}

fn from_expression(expression: &Expression) -> Tree {
    match expression {
        Expression::Null(_) => Tree::Scalar(String::new()),
        Expression::Bool(value) => Tree::Scalar(value.value().to_string()),
        Expression::Number(number) => Tree::Scalar(number.value().to_string()),
        Expression::String(text) => Tree::Scalar(text.value().clone()),
        Expression::Variable(name) => Tree::Scalar(name.as_str().to_string()),
        Expression::HeredocTemplate(heredoc) => Tree::Scalar(heredoc.template.to_string()),
        Expression::Array(items) => Tree::List(items.iter().map(from_expression).collect()),
        Expression::FuncCall(call) if ["jsonencode", "yamlencode"].contains(&call.name.name.as_str()) => {
            Tree::List(call.args.iter().map(from_expression).collect())
        }
        Expression::FuncCall(call) if ["file", "templatefile"].contains(&call.name.name.as_str()) => {
            Tree::Scalar(FILE_TEXT.to_string())
        }
        Expression::Object(object) => {
            let name = |key: &ObjectKey| match key {
                ObjectKey::Ident(name) => name.as_str().to_string(),
                ObjectKey::Expression(name) => name.as_str().unwrap_or_default().to_string(),
            };
            Tree::Map(object.iter().map(|(key, value)| (name(key), from_expression(value.expr()))).collect())
        }
        _ => Tree::Scalar(UNRESOLVED.to_string()),
    }
}
