//! `gossip-lab grade` and `gossip-lab run --program`, as a teacher and a student call them.

use serde_json::{Value, json};
use std::fs;
use std::path::{Path, PathBuf};
use std::process::Command;

const ROOT: &str = env!("CARGO_MANIFEST_DIR");
const SOLVED: &str = include_str!("../../fixtures/challenges/styles/summary.py");

/// Returns the exit status, the standard output and the standard error.
fn lab(folder: &Path, line: &str) -> (i32, String, String) {
    let output =
        Command::new(env!("CARGO_BIN_EXE_gossip-lab")).args(line.split(' ')).current_dir(folder).output().unwrap();
    (
        output.status.code().unwrap(),
        String::from_utf8(output.stdout).unwrap(),
        String::from_utf8(output.stderr).unwrap(),
    )
}

fn class(name: &str) -> PathBuf {
    let folder = Path::new(env!("CARGO_TARGET_TMPDIR")).join(name);
    let _ = fs::remove_dir_all(&folder);
    fs::create_dir_all(folder.join("class/a")).unwrap();
    let utf16: Vec<_> = format!("\u{feff}{SOLVED}").encode_utf16().flat_map(u16::to_le_bytes).collect();
    for (file, bytes) in [
        ("ring.yaml", &include_bytes!("../../../examples/sensor-ring.yaml")[..]),
        ("class/a/node.py", &utf16),
        ("class/b.py", b"# caf\xe9"),
        ("class/c.py", include_bytes!("../../fixtures/challenges/styles/objects.py")),
        ("=1+1.py", b"def on_message(a, b): pass\nprint('\\x1b[2J')\nraise ValueError('\\npassed;=2+2')"),
    ] {
        fs::write(folder.join(file), bytes).unwrap();
    }
    folder
}

#[test]
#[ignore = "slow"]
fn grading_a_class_gives_a_table_with_student_text_escaped() {
    let (folder, line) = (class("grade-csv"), "grade class =1+1.py --challenge ring.yaml --runs 2 --seed 7");
    let (status, table, _) = lab(&folder, &format!("{line} --csv"));
    let rows: Vec<_> = csv::Reader::from_reader(table.as_bytes()).records().map(Result::unwrap).collect();
    assert!(table.starts_with("file,challenge,passed,score,max_score,lossy-links,failures,battery,feedback\n"));
    assert_eq!((status, rows.iter().map(|row| &row[3]).collect()), (1, vec!["10", "0", "8", "0"]));
    assert!(rows[1][8].contains("not UTF-8 text") && &rows[3][0] == "'=1+1.py" && rows[3][8].contains(";'=2+2"));

    let (_, text, _) = lab(&folder, line);
    assert!(text.contains("printed: \\u{1b}[2J") && text.ends_with("1 of 4 programs passed.\n"), "{text}");
    assert!(!text.contains('\x1b') && !text.contains("\npassed"), "{text}");
    let reports: Value = serde_json::from_str(&lab(&folder, &format!("{line} --json")).1).unwrap();
    assert_eq!(reports[2]["score"], 8);
}

/// Returns the given columns of each row of a table, joined by spaces.
fn columns(table: &str, wanted: &[usize]) -> Vec<String> {
    let records = csv::Reader::from_reader(table.as_bytes()).into_records().map(Result::unwrap);
    let cells = |record: csv::StringRecord| wanted.iter().map(|&i| &record[i]).collect::<Vec<_>>().join(" ");
    records.map(|record| cells(record).trim().replace('\\', "/")).collect()
}

/// Ann's and Di's programs differ in a comment. Release 0.2.12 passes both with `--seed 7`, and fails Di without it.
#[test]
fn a_comment_changes_no_grade_and_a_folder_without_a_program_gets_a_row() {
    let folder = Path::new(ROOT).join("tests/fixtures/cases/grading");
    for (paths, eve) in [
        ("class", "class/eve false 0 class/eve contains no .py file."),
        ("class/ann class/di class/eve", "class/eve/node.py.txt false 0 class/eve/node.py.txt is not a .py file."),
    ] {
        let (status, table, _) = lab(&folder, &format!("grade {paths} --challenge one-write.yaml --csv"));
        let expected = ["class/ann/node.py true 1", "class/di/node.py true 1", eve];
        assert_eq!(columns(&table, &[0, 2, 3, 6]), expected);
        assert_eq!(status, 1);
    }
}

#[test]
fn everything_directly_in_the_folder_of_a_class_gets_a_row() {
    let folder = Path::new(env!("CARGO_TARGET_TMPDIR")).join("grade-entries");
    for file in [
        "all/a/ann/src/node.py",
        "all/a/ann/tests/test.py",
        "all/a/ann/docs/report.pdf",
        "all/a/bo/node.ipynb",
        "all/b/cy/src/node.py",
        "all/b/cy/docs/report.pdf",
        "all/__MACOSX/a/._node.py",
        "flat/ann.py",
        "flat/eve.py",
        "flat/bo/.DS_Store",
        "flat/cy.py.txt",
        "flat/di.zip",
        "flat/__pycache__/ann.pyc",
    ] {
        fs::create_dir_all(folder.join(file).parent().unwrap()).unwrap();
        fs::write(folder.join(file), "").unwrap();
    }
    let table = |paths: &str| lab(&folder, &format!("grade {paths} --csv")).1;
    let names = |paths: &str| columns(&table(paths), &[0]);
    assert_eq!(names("flat"), ["flat/ann.py", "flat/bo", "flat/cy.py.txt", "flat/di.zip", "flat/eve.py"]);
    let listed =
        "flat/ann.py flat/bo flat/cy.py.txt flat/di.zip flat/eve.py".replace('/', std::path::MAIN_SEPARATOR_STR);
    assert_eq!(table("flat"), table(&listed));
    let sections = ["all/a/ann/src/node.py", "all/a/ann/tests/test.py", "all/a/bo", "all/b/cy/src/node.py"];
    assert_eq!(names("all/a all/b"), sections);
    assert_eq!(names("all/a"), sections[..3]);
    // From one level higher, Bo's folder looks like Cy's docs.
    let (_, _, err) = lab(&folder, "grade all --csv");
    assert!(err.replace('\\', "/").contains("all/a/bo contains no .py file."), "{err}");
    let (_, results, _) = lab(&folder, "grade all/b/cy --gradescope");
    assert!(results.contains("on_message"), "{results}");
    let (status, _, err) = lab(&folder, "grade all/a/bo");
    assert!(status == 2 && err.contains("all/a/bo contains no .py file."), "{err}");
    assert!(table("flat/cy.py.txt").contains("on_message"));
}

#[test]
fn a_folder_whose_only_program_lies_directly_in_it_is_one_submission() {
    let folder = Path::new(env!("CARGO_TARGET_TMPDIR")).join("grade-one-student");
    let program = include_str!("../../fixtures/cases/grading/class/ann/node.py");
    for (file, text) in [
        ("one-write.yaml", include_str!("../../fixtures/cases/grading/one-write.yaml")),
        ("class/ann/node.py", program),
        ("class/ann/README.md", ""),
        ("class/ann/docs/notes.md", ""),
        ("class/bo/README.md", ""),
    ] {
        fs::create_dir_all(folder.join(file).parent().unwrap()).unwrap();
        fs::write(folder.join(file), text).unwrap();
    }
    let grade = |inside: &str, paths: &str| {
        let up = "../".repeat(inside.matches('/').count());
        let line = format!("grade {paths} --challenge {up}one-write.yaml --runs 1 --csv");
        let (status, table, err) = lab(&folder.join(inside), &line);
        (status, columns(&table, &[0, 3]).join(", "), err.replace('\\', "/"))
    };
    for path in ["class/ann", "class/ann/"] {
        let (status, rows, err) = grade("", path);
        assert_eq!((status, &*rows), (0, "class/ann/node.py 1"));
        assert!(err.contains("skipped: class/ann/README.md") && err.contains("skipped: class/ann/docs"), "{err}");
    }
    assert_eq!(grade("class/ann/", ".").1, "./node.py 1");
    assert_eq!(grade("", "class").1, "class/ann/node.py 1, class/bo 0");
    assert_eq!(grade("", "class/ann class/bo").1, "class/ann/node.py 1, class/bo/README.md 0");
}

/// Release 0.2.12 printed the expected table with `--seed 7`. The page's tests expect the same file.
#[test]
fn the_table_is_that_of_the_manuals_recipe() {
    let folder = Path::new(ROOT).join("tests/fixtures/cases/grading/table");
    let (_, table, _) = lab(&folder, "grade =Ann.py Bo,Jr.py Cy.py --challenge two-tests.yaml --csv");
    assert_eq!(table, include_str!("../../fixtures/cases/grading/table/grades.csv"));
}

#[test]
#[ignore = "slow"]
fn a_challenge_file_gets_distinct_columns_its_warnings_and_its_rules() {
    let folder = class("grade-file");
    let file = fs::read_to_string(folder.join("ring.yaml")).unwrap();
    let file = file.replace("name: battery", "name: score").replace("- by 60s converged", "");
    fs::write(folder.join("ring.yaml"), file).unwrap();
    let (_, table, err) = lab(&folder, "grade class/a --challenge ring.yaml --runs 1 --csv");
    assert!(table.starts_with("file,challenge,passed,score,max_score,lossy-links,failures,test:score,feedback\n"));
    assert!(err.contains("warning: ring.yaml: An empty program") && err.contains("“test:score”"), "{err}");
    let (status, rules, _) = lab(&folder, "grade --challenge ring.yaml --rules");
    assert!(
        status == 0 && rules.contains("Lossy links (lossy-links, 4 points)") && rules.contains("25% of"),
        "{rules}"
    );
}

#[test]
#[ignore = "slow"]
fn gradescope_always_gets_a_result() {
    let folder = class("grade-gradescope");
    let results = |path: &str| -> Value {
        serde_json::from_str(&lab(&folder, &format!("grade {path} --challenge ring.yaml --runs 2 --gradescope")).1)
            .unwrap()
    };
    let partial = results("class/c.py");
    let test = &partial["tests"][2];
    assert_eq!(
        json!([partial["score"], test["name"], test["score"], test["max_score"]]),
        json!([8, "Battery life", 0, 2])
    );
    assert_eq!(results("class/a")["score"], 10);
    for (path, reason) in [("class", "exactly one"), ("class/b.py", "UTF-8"), ("absent.py", "cannot be read")] {
        let results = results(path);
        assert!(results["score"] == 0 && results["output"].as_str().unwrap().contains(reason), "{results}");
    }
}

#[test]
#[ignore = "slow"]
fn run_shows_errors_and_prints() {
    let cases = Path::new(ROOT).join("tests/fixtures/cases/programs");
    let (status, out, err) = lab(&cases, "run --program wrong-typo-a.py --nodes 50");
    assert!(status == 1 && out.contains("crashed on 50 nodes") && err.contains("line 8: NameError"), "{out}{err}");
    let (_, out, err) = lab(&cases, "run --program wrong-escape-a.py --until 2s --json");
    assert_eq!(serde_json::from_str::<Value>(&out).unwrap()["error"]["crashed_nodes"], 1);
    assert!(err.starts_with("[0.000 s] node 1: \\u{1b}[2Jhi\n") && !err.contains('\x1b'), "{err}");
    let (status, _, err) = lab(&cases, "run --program wrong-storm-b.py --until 5s");
    assert!(status == 1 && err.contains("message storm"), "{err}");
}

/// `tests/page/unit/grade.test.js` checks the wasm engine against the same file. `cargo xtask generate` updates the
/// file.
#[test]
#[ignore = "slow"]
fn the_verdicts_match_those_of_the_web_page() {
    let file = Path::new(ROOT).join("tests/engine/grade/verdicts.json");
    let recorded: Vec<Value> = serde_json::from_slice(&fs::read(&file).unwrap()).unwrap();
    let mut cases = recorded.clone();
    for case in &mut cases {
        let [program, challenge] = ["program", "challenge"].map(|key| case[key].as_str().unwrap());
        let seed = case["seed"].as_u64().map(|seed| format!(" --seed {seed}")).unwrap_or_default();
        let (_, out, _) =
            lab(Path::new(ROOT), &format!("grade {program} --challenge {challenge} --runs 2 --json{seed}"));
        let report: Value = serde_json::from_str(&out).unwrap();
        let verdict = |row: &Value| format!("{} of 2. {}", row["passed"], row["says"].as_str().unwrap_or_default());
        let rows = report["rows"].as_array().unwrap().iter();
        case["rows"] = rows.map(|row| (row["name"].as_str().unwrap(), verdict(row).trim().to_string())).collect();
    }
    if std::env::var_os("REWRITE").is_some() {
        return fs::write(file, serde_json::to_string_pretty(&cases).unwrap() + "\n").unwrap();
    }
    assert_eq!(cases, recorded, "run `cargo xtask generate`, then review git diff");
}
