//! A CSV file of runs that another tool has re-saved gives the same summary, or an error that names the cause.

use super::Lab;

const SWEEP: &str = "sweep --nodes 10,20 --runs 3 --set loss=5%,10% --set anti-entropy=true";

type Rows = Vec<Vec<String>>;

fn sweep(lab: &Lab) -> Rows {
    lab.text(&format!("{SWEEP} --each runs.csv"));
    lab.read("runs.csv").lines().map(|line| line.split(',').map(String::from).collect()).collect()
}

fn save(rows: &Rows, delimiter: &str, cell: impl Fn(&str) -> String) -> String {
    let line = |row: &Vec<String>| row.iter().map(|text| format!("\"{}\"", cell(text))).collect::<Vec<_>>();
    rows.iter().map(|row| line(row).join(delimiter) + "\r\n").collect()
}

fn column(rows: &Rows, name: &str) -> usize {
    rows[0].iter().position(|cell| cell == name).unwrap()
}

#[test]
fn resaved_files_give_the_same_summary() {
    let lab = Lab::new("resaved");
    let rows = sweep(&lab);
    let spreadsheet = save(&rows, ";", |cell| match cell {
        "5%" => "5,00%".into(),
        "true" => "WAHR".into(),
        _ => cell.replace('.', ","),
    });
    let mut indexed = rows.clone();
    indexed.iter_mut().enumerate().for_each(|(index, row)| row.insert(0, index.to_string()));
    let r = save(&indexed, ",", |cell| match cell {
        "" => "NA".into(),
        "anti-entropy" => "anti.entropy".into(),
        _ => cell.into(),
    });
    let floats = save(&rows, "\t", |cell| cell.parse().map_or(cell.into(), |whole: u32| format!("{whole}.0")));
    let mut sorted = rows.clone();
    sorted[1..].reverse();
    sorted.iter_mut().for_each(|row| row.rotate_left(9));
    let concatenated = lab.read("runs.csv").repeat(2);
    let expected = ["--csv", "--json"].map(|form| lab.text(&format!("{SWEEP} {form}")));
    for text in [format!("sep=;\n\n{spreadsheet};;\n"), r, floats, save(&sorted, ",", str::to_string), concatenated] {
        lab.write("saved.csv", &text);
        assert_eq!(
            ["--csv", "--json"].map(|form| lab.text(&format!("summarize saved.csv {form}"))),
            expected,
            "{text}"
        );
    }
}

#[test]
fn a_file_with_other_metrics_is_still_read() {
    let lab = Lab::new("metrics");
    lab.write("other.csv", lab.read("sweep.csv").replace("times_heard", "future_metric"));
    let mut expected = lab.json("summarize sweep.csv");
    expected.as_array_mut().unwrap().iter_mut().for_each(|cell| _ = cell["times_heard"].take());
    assert_eq!(lab.json("summarize other.csv"), expected);
    assert!(lab.exits(0, "summarize other.csv").1.contains("no column for times_heard"));
}

#[test]
fn a_damaged_cell_is_named_with_its_line() {
    let lab = Lab::new("damaged");
    let rows = sweep(&lab);
    for (row, name, value, cause) in [
        (0, "run", "trial", "columns are missing: run"),
        (0, "lost", "bytes", "Two columns are named bytes"),
        (1, "scenario", "gossip 8", "Line 3: Column scenario"),
        (1, "scenario", "gossip 8;nodes x;seed 1", "Line 3: Column scenario"),
        (2, "bytes", "inf", "Line 5: Column bytes has “inf”"),
        (2, "traffic", "1,5", "Line 5: Column traffic has “1,5”"),
        (2, "seed", "77", "Line 5: The columns seed and scenario"),
        (3, "digest", "1.23E+15", "import this column as text"),
        (3, "run", "2", "Line 7: Run 2 appears twice"),
    ] {
        let mut damaged = rows.clone();
        damaged[row][column(&rows, name)] = value.into();
        lab.write("damaged.csv", save(&damaged, ",", str::to_string).replace('\n', "\n\n"));
        lab.refuses("summarize damaged.csv", cause);
    }
}
