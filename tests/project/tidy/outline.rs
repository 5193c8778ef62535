//! Reads a Rust file for `tests/project/tidy.rs`: its imports, calls, functions and public items.

use proc_macro2::Span;
use std::collections::BTreeSet;
use std::ops::RangeInclusive;
use syn::spanned::Spanned;
use syn::visit::{self, Visit};

/// The paths, calls and items in one file, excluding its unit tests.
#[derive(Default)]
pub struct Outline {
    pub module: Vec<String>,
    /// Every path in the file, with its line. `use` trees are flattened, and `super` and `self` are resolved.
    pub paths: Vec<(Vec<String>, usize)>,
    pub methods: Vec<(String, usize)>,
    /// The name of each function, and its lines.
    pub functions: Vec<(String, RangeInclusive<usize>)>,
    /// The modules declared here that have their own file.
    pub declared: Vec<String>,
    /// The public modules among `declared`.
    pub public_modules: Vec<String>,
    /// Public functions and constants.
    pub public_items: Vec<(String, usize)>,
    /// Every identifier in the file.
    pub words: BTreeSet<String>,
    /// The lines of each module of unit tests.
    pub test_modules: Vec<RangeInclusive<usize>>,
}

fn is_test(attributes: &[syn::Attribute]) -> bool {
    let of_tests = |attribute: &syn::Attribute| {
        attribute.path().is_ident("test")
            || attribute.path().is_ident("cfg")
                && attribute.parse_args::<syn::Ident>().is_ok_and(|condition| condition == "test")
    };
    attributes.iter().any(of_tests)
}

fn is_public(visibility: &syn::Visibility) -> bool {
    matches!(visibility, syn::Visibility::Public(_))
}

impl Outline {
    /// Records `path`, rewriting a leading `self`, `super` or `gossip_workshop` so that the path starts with `crate`.
    fn record_path(&mut self, path: Vec<String>, span: Span) {
        let ups = path.iter().take_while(|part| *part == "super").count();
        let inside = self.module.len().saturating_sub(ups);
        let named = match path[0].as_str() {
            "crate" | "self" if self.module[..] == ["bin".to_string()] => return,
            "crate" | "gossip_workshop" => [vec!["crate".into()], path[1..].to_vec()].concat(),
            "self" => [vec!["crate".into()], self.module.clone(), path[1..].to_vec()].concat(),
            "super" => [vec!["crate".into()], self.module[..inside].to_vec(), path[ups..].to_vec()].concat(),
            _ => path,
        };
        self.paths.push((named, span.start().line));
    }

    fn record_use_tree(&mut self, tree: &syn::UseTree, mut path: Vec<String>) {
        match tree {
            syn::UseTree::Path(step) => {
                path.push(step.ident.to_string());
                self.record_use_tree(&step.tree, path);
            }
            syn::UseTree::Group(group) => group.items.iter().for_each(|item| self.record_use_tree(item, path.clone())),
            syn::UseTree::Name(last) if last.ident == "self" => self.record_path(path, last.span()),
            syn::UseTree::Name(syn::UseName { ident }) | syn::UseTree::Rename(syn::UseRename { ident, .. }) => {
                path.push(ident.to_string());
                self.record_path(path, ident.span());
            }
            syn::UseTree::Glob(glob) => self.record_path(path, glob.span()),
        }
    }

    fn record_if_public(&mut self, visibility: &syn::Visibility, name: &syn::Ident) {
        self.public_items.extend(is_public(visibility).then(|| (name.to_string(), name.span().start().line)));
    }

    fn function(&mut self, signature: &syn::Signature, block: &syn::Block) {
        let lines = signature.span().start().line..=block.span().end().line;
        self.functions.push((signature.ident.to_string(), lines));
    }
}

impl<'a> Visit<'a> for Outline {
    fn visit_item_use(&mut self, item: &'a syn::ItemUse) {
        self.record_use_tree(&item.tree, Vec::new());
    }

    fn visit_path(&mut self, path: &'a syn::Path) {
        self.record_path(path.segments.iter().map(|segment| segment.ident.to_string()).collect(), path.span());
        visit::visit_path(self, path);
    }

    /// Skips the path in a visibility such as `pub(super)`, which imports nothing.
    fn visit_visibility(&mut self, _: &'a syn::Visibility) {}

    /// Visits the arguments of a macro such as `format!`, if they parse as expressions.
    fn visit_macro(&mut self, call: &'a syn::Macro) {
        type Expressions = syn::punctuated::Punctuated<syn::Expr, syn::Token![,]>;
        if let Ok(expressions) = call.parse_body_with(Expressions::parse_terminated) {
            expressions.iter().for_each(|expression| Visit::visit_expr(self, expression));
        }
        self.words.extend(call.tokens.to_string().split(|c: char| !c.is_alphanumeric() && c != '_').map(String::from));
        visit::visit_macro(self, call);
    }

    fn visit_expr_method_call(&mut self, call: &'a syn::ExprMethodCall) {
        self.methods.push((call.method.to_string(), call.method.span().start().line));
        visit::visit_expr_method_call(self, call);
    }

    fn visit_item_mod(&mut self, module: &'a syn::ItemMod) {
        if is_test(&module.attrs) {
            self.test_modules.push(module.span().start().line..=module.span().end().line);
        } else {
            if module.content.is_none() {
                self.declared.push(module.ident.to_string());
                self.public_modules.extend(is_public(&module.vis).then(|| module.ident.to_string()));
            }
            visit::visit_item_mod(self, module);
        }
    }

    fn visit_ident(&mut self, word: &'a syn::Ident) {
        self.words.insert(word.to_string());
    }

    fn visit_item_const(&mut self, item: &'a syn::ItemConst) {
        self.record_if_public(&item.vis, &item.ident);
        visit::visit_item_const(self, item);
    }

    fn visit_item_fn(&mut self, function: &'a syn::ItemFn) {
        self.record_if_public(&function.vis, &function.sig.ident);
        self.function(&function.sig, &function.block);
        visit::visit_item_fn(self, function);
    }

    fn visit_impl_item_fn(&mut self, function: &'a syn::ImplItemFn) {
        self.record_if_public(&function.vis, &function.sig.ident);
        self.function(&function.sig, &function.block);
        visit::visit_impl_item_fn(self, function);
    }
}
