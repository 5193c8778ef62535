//! The table of grades that Grade a class saves.

use gossip_workshop::grade::table::{Entry, csv};

#[test]
fn the_columns_of_an_export_follow_the_grades_as_text() {
    let entry = |name: &str, cells: &[&str]| Entry {
        name: name.into(),
        problem: Some("No link.".into()),
        results: Vec::new(),
        exported: cells.iter().map(|cell| cell.to_string()).collect(),
    };
    let entries = [entry("Ana", &["Ruiz, Ana", "=1+1", "B", "late"]), entry("Bo", &["Bo"])];
    let table = csv(&super::assignment("members"), &entries, &["@Name", "Score", ""].map(String::from));
    let expected = [
        "file,challenge,passed,score,max_score,join,one-dies,half-die,lost-messages,restart,feedback,\
         '@Name,export:Score,export:3,export:4",
        "Ana,members,false,0,5,0,0,0,0,0,No link.,\"Ruiz, Ana\",'=1+1,B,late",
        "Bo,members,false,0,5,0,0,0,0,0,No link.,Bo,,,",
    ];
    assert_eq!(table.lines().collect::<Vec<_>>(), expected);
}
