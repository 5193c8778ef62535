//! Recognizes input for a deployment tool, which adds settings of its own before the product sees a configuration.

use super::programs::Program;
use crate::advise::messages;
use crate::advise::parse::{Format, Tree};
use serde::Serialize;

/// A deployment tool. An earlier variant may invoke a later one, as Terraform invokes Helm.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Serialize)]
#[cfg_attr(test, derive(ts_rs::TS))]
#[serde(rename_all = "lowercase")]
#[non_exhaustive]
pub enum Tool {
    /// Terraform or OpenTofu.
    Terraform,
    /// Variables, tasks or templates of Ansible.
    Ansible,
    /// Values, templates or a release of a Helm chart.
    Helm,
    /// A kustomization.
    Kustomize,
    /// A custom resource of a Kubernetes operator.
    Operator,
}

const TERRAFORM_BLOCKS: [&str; 4] = ["resource", "module", "provider", "terraform"];
const ANSIBLE_KEYS: [&str; 10] =
    ["hosts", "tasks", "roles", "become", "template", "copy", "lineinfile", "shell", "set_fact", "include_role"];
/// The top-level keys of Compose files, and of excerpts from a Kubernetes manifest.
const NOT_VALUES: [&str; 7] = ["services", "apiVersion", "metadata", "spec", "containers", "data", "items"];
/// Keys of Helm values, at the first or second level, that are not written in camel case.
const VALUES_KEYS: [&str; 9] =
    ["replicas", "repository", "tag", "speaker", "traces", "persistence", "ingress", "rbac", "acls"];

impl Tool {
    /// Returns the warning that the input is not the final configuration, with advice on how to get that.
    pub(crate) fn warning(self) -> &'static str {
        match self {
            Self::Terraform => messages::NOT_FINAL_TERRAFORM,
            Self::Ansible => messages::NOT_FINAL_ANSIBLE,
            Self::Helm => messages::NOT_FINAL_HELM,
            Self::Kustomize => messages::NOT_FINAL_KUSTOMIZE,
            Self::Operator => messages::NOT_FINAL_OPERATOR,
        }
    }
}

/// Recognizes a file by its name, or by template syntax that is gone after expansion.
pub fn from_file(name: &str, text: &str) -> Option<Tool> {
    let ends_with = |endings: &[&str]| endings.iter().any(|ending| name.ends_with(ending));
    if ends_with(&[".tf", ".tfvars", ".tftpl", ".tf.json", ".tofu"]) {
        Some(Tool::Terraform)
    } else if ends_with(&[".j2"]) {
        Some(Tool::Ansible)
    } else if name == "kustomization.yaml" {
        Some(Tool::Kustomize)
    } else {
        let is_values = name.contains("values") && ends_with(&[".yaml", ".yml", ".gotmpl"]);
        let is_template = text.lines().any(|line| line.contains("{{") && line.contains(".Values."));
        (is_values || is_template).then_some(Tool::Helm)
    }
}

/// Recognizes a Kubernetes resource that a controller turns into workloads.
pub fn from_resource(programs: &[Program], resource: &Tree) -> Option<Tool> {
    let kind = resource.get("kind")?.text()?.to_ascii_lowercase();
    let group = resource.get("apiVersion").and_then(Tree::text).unwrap_or_default();
    match kind.as_str() {
        "helmrelease" | "helmchart" | "helmchartconfig" => Some(Tool::Helm),
        "kustomization" => Some(Tool::Kustomize),
        _ if kind.contains("k8ssandra") || group.starts_with("metallb.io/") => Some(Tool::Operator),
        _ => programs.iter().any(|program| kind.contains(program.name)).then_some(Tool::Operator),
    }
}

/// Recognizes a whole document by the keys at its top.
pub fn from_document(programs: &[Program], format: Format, document: &Tree) -> Option<Tool> {
    let has = |tree: &Tree, keys: &[&str]| keys.iter().any(|key| tree.get(key).is_some());
    match (format, document) {
        (Format::Hcl, _) => has(document, &TERRAFORM_BLOCKS).then_some(Tool::Terraform),
        (Format::Yaml, Tree::List(items)) => {
            let is_module = |(key, _): &(String, Tree)| key.starts_with("ansible.") || key.starts_with("community.");
            let is_task = |item: &Tree| has(item, &ANSIBLE_KEYS) || entries(item).iter().any(is_module);
            items.iter().any(is_task).then_some(Tool::Ansible)
        }
        (Format::Yaml | Format::Json, _) if document.get("kind").is_some() => from_resource(programs, document),
        (Format::Yaml, _) if !has(document, &NOT_VALUES) => {
            let is_inventory = entries(document).iter().any(|(_, group)| has(group, &["vars", "children"]));
            if is_inventory || entries(document).iter().any(|(key, _)| is_role_variable(programs, key)) {
                Some(Tool::Ansible)
            } else {
                entries(document).iter().any(|(key, value)| is_chart_value(programs, key, value)).then_some(Tool::Helm)
            }
        }
        _ => None,
    }
}

fn entries(tree: &Tree) -> &[(String, Tree)] {
    if let Tree::Map(entries) = tree { entries } else { &[] }
}

fn is_role_variable(programs: &[Program], key: &str) -> bool {
    let prefix = key.split_once('_').map_or("", |(prefix, _)| prefix);
    // Mimir's own file has a block of this name.
    key != "alertmanager_storage" && (prefix == "ansible" || programs.iter().any(|program| program.name == prefix))
}

/// Returns whether a top-level key looks like a Helm value. Charts use camel case, which no product does in YAML.
fn is_chart_value(programs: &[Program], key: &str, value: &Tree) -> bool {
    let is_typical = |key: &str| {
        let is_camel_case = key.starts_with(char::is_lowercase)
            && key.contains(char::is_uppercase)
            && key.chars().all(char::is_alphanumeric);
        is_camel_case || VALUES_KEYS.contains(&key)
    };
    // Mimir's own file has an `alertmanager` block, and an old Compose file has its services at the top.
    let is_subchart = programs.iter().any(|program| program.name == key)
        && (key != "alertmanager" || value.get("config").is_some() || value.get("enabled").is_some())
        && value.get("image").and_then(Tree::text).is_none();
    let is_global = key == "global" && ["name", "datacenter"].iter().any(|key| value.get(key).is_some());
    is_subchart || is_global || is_typical(key) || entries(value).iter().any(|(key, _)| is_typical(key))
}
