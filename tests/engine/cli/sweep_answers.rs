//! `sweep --answers` as JSON and CSV.

use super::Lab;

#[test]
fn every_format_has_the_times_of_the_single_runs() {
    let lab = Lab::new("answer-formats");
    let time = |seed| lab.json(&format!("run -n 9 --set fanout=2 --seed {seed}"))["question"]["seconds"].as_f64();
    let mut times = [1, 2, 3].map(|seed| time(seed).unwrap());
    let sweep = "sweep -n 9 --set fanout=1,2 --runs 3 --answers";
    let json = lab.json(&format!("{sweep} --each answers.csv"));
    let file = lab.read("answers.csv");
    let runs = Vec::from_iter(file.lines());
    assert_eq!(runs[0], "protocol,nodes,fanout,seed,question,result,seconds");
    assert_eq!(runs[4..], [1, 2, 3].map(|seed| format!("rumor,9,2,{seed},update,answered,{}", times[seed - 1])));

    times.sort_by(f64::total_cmp);
    assert_eq!(json[1]["set"]["fanout"], "2");
    assert_eq!(json[1]["seconds"]["p50"], times[1]);
    let csv = lab.text(&format!("{sweep} --csv"));
    let rows = Vec::from_iter(csv.lines());
    assert_eq!(rows[0], "protocol,nodes,fanout,question,answered,no_effect,stuck,waiting,p5,p50,p95");
    assert!(rows[2].starts_with("rumor,9,2,update,3,0,0,0,") && rows[2].contains(&format!(",{},", times[1])), "{csv}");
}

#[test]
fn an_unusable_file_is_refused() {
    let lab = Lab::new("answer-files");
    lab.write("case.gossip", "gossip 6; nodes 3");
    lab.refuses("sweep case.gossip --answers --each case.gossip", "would lose what it holds");
    lab.refuses("sweep --answers --each missing/answers.csv", "Cannot write");
    lab.refuses("sweep --answers --each answers.csv --shard 1/2", "--shard");
}
