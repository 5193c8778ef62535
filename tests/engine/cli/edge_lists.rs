//! Edge lists: the forms that are read, those that are refused, and `--topology FILE`.

use super::Lab;
use gossip_workshop::sim::scenario;
use gossip_workshop::topology::Shape;
use gossip_workshop::topology::edge_list::{MAX_LINKS, read};
use proptest::prelude::*;

/// A triangle with a tail.
const EDGES: &str = "0 1\n0 2\n1 2\n2 3\n3 4\n";
const LISTS: &str = "lists 1:2,3 2:1,3 3:1,2,4 4:3,5 5:4";

#[test]
fn every_usual_form_gives_the_same_graph() {
    // Each case is a header and a row template, in which A and B stand for the node ids.
    for (header, row) in [
        ("", "A B"),
        ("", "  A   B  # a link"),
        ("", "A B {}"),
        ("", "A B {'weight': 0.5, 'color': 'red'}"),
        ("", "(0, A) (0, B) {}"),
        ("", "A.000000000000000000e+00 B.0"),
        ("", ",Ae+00,B"),
        ("", "A00,B00\n,"),
        ("", "10.0.0.A 10.0.0.B"),
        ("", "nodeA nodeB 3"),
        ("", "Müller, A;Müller, B"),
        ("% sym unweighted\n", "A B\nB\tA\nA A"),
        ("# Nodes: 5 Edges: 5\r\n# FromNodeId\tToNodeId\r\n", "A\tB\r"),
        ("\u{feff}sep=;\nVon;Nach;Gewicht\n", "A;B;0,5"),
        ("Our class,,\n,,\nWeight,Source,Target\n", "9,\"Lee, A\",\"Lee, B\""),
        (",0,1\n", "7,A,B"),
        ("id,src,dst\n", "7,A,B"),
        ("person1,person2\n", "学生 A, 学生 B"),
    ] {
        let rows = EDGES.lines().map(|edge| row.replace('A', &edge[..1]).replace('B', &edge[2..]) + "\n");
        let text = header.to_string() + &rows.collect::<String>();
        assert_eq!(read(&text).map(|graph| (graph.nodes, graph.topology)), Ok((5, LISTS.into())), "{text}");
    }
    assert_eq!(read("0 1 1\n0 2 1\n1 2 1").unwrap().topology, "lists 1:2,3 2:1,3 3:1,2");
}

#[test]
fn the_summary_reports_the_numbering_and_what_was_ignored() {
    let summary = |text| read(text).unwrap().summary;
    for text in ["Al,Bo\nBo,AL", "Al,Bo\nBo,Al.", "Al,Bo\nBo,Ａｌ", "Zoë,Bo\nBo,Zoe\u{308}"] {
        assert!(summary(text).contains("Warning"), "{text}");
    }
    assert!(summary("Al Li,Bo\nBo,Al\u{a0}Li").contains("Warning"));
    assert_eq!(summary("2 1"), "2 nodes and 1 two-way link. Nodes keep their numbers.");
    assert!(summary("100 9\n9 20").ends_with("ascending order: 1 is id 9, 2 is id 20, 3 is id 100."));
    assert_eq!(
        summary("# friends\nfrom,to,since\nZoe,Al,1\nAl,Zoe,2\nBo,Bo,3"),
        "3 nodes and 1 two-way link, from the columns “from” and “to”. \
         Nodes are numbered in order of appearance: 1 is “Zoe”, 2 is “Al”, 3 is “Bo”. \
         Ignored: 1 comment line, 1 header line, 1 extra column, 1 repeated or reversed link, 1 self-loop."
    );
}

#[test]
fn ambiguous_input_is_refused_with_its_line_and_cause() {
    for (text, line, cause) in [
        ("# m\n0 1 1\n1 0 0\n1 0 0", 2, "matrix"),
        ("0,5,2\n4,0,7\n2,7,0", 1, "matrix"),
        (",a,b,c\na,,1,\nb,1,,1\nc,,1,", 1, "matrix"),
        (",0,1,2\n0,0,1,0\n1,1,0,1\n2,0,1,0", 1, "matrix"),
        ("a,b,c\n0,1,1\n1,0,0\n1,0,0", 1, "matrix"),
        ("a 0 1 1\nb 1 0 0\nc 1 0 0", 1, "matrix"),
        ("%%MatrixMarket matrix coordinate\n3 3 1\n1 2 1", 1, "Matrix Market"),
        ("digraph G {\na -> b\n}", 1, "DOT"),
        ("1 -> 2\n2 -> 3", 1, "which words"),
        ("0 1 2 3\n1 2\n2 3", 2, "adjacency list"),
        ("4 3\n1 2\n2 3\n2 4", 1, "counts of nodes and links"),
        ("who,whom\nAl,Bo\nBo,Cy", 1, "a header or a link"),
        ("Al Lee Bo Kim\nAl Lee Cy Day", 1, "which words"),
        ("from to\n1 5 6\n2 6 7", 2, "more columns"),
        ("1,2\n2,3\n3", 3, "Expected two nodes"),
        ("1,2\n2,3\n3,", 3, "its column is empty"),
        ("source,target,weight\nAnn,Bob,1\nBob,,2", 3, "its column is empty"),
        ("source,target\n(0, 1,(0, 2)", 2, "bracket is not closed"),
        ("(0, 1) (0, 2)\n(0, 2 (0, 3)", 2, "bracket is not closed"),
        ("0 2\n1 {'weight': 4}\n2 {'weight': 5}\n1 1\n2 {'weight': 6}\n2 0", 2, "multiline adjacency list"),
        ("Al 1\nBo {}\nBo 0", 2, "multiline adjacency list"),
        // networkx reads these as five weighted links, or as an adjacency list with seven.
        ("0 1 2\n1 2\n2 3\n3 4 5\n4 5", 2, "missing weights"),
        ("1.0 2.0 3.0\n2.0 3.0\n3.0 4.0", 2, "adjacency list"),
        ("1 2 3\n1 4\n2 3 4\n3 4", 2, "adjacency list"),
        ("Ann Bob 0.5\nBob Cy\nAnn Room 12", 2, "adjacency list"),
        ("t i j\n20 1 2\n40 1 3\n60 1 4\n80 2 5\n100 2 6\n120 3 7", 1, "may be a time"),
        ("20,Ann,Bob\n40,Ann,Cy\n60,Bob,Cy\n80,Ann,Dee", 1, "may be a time"),
        ("4 4 3\n2 1\n3 1\n3 2", 2, "adjacency list"),
        ("1,2\n1,3\n2,1,000", 3, "adjacency list"),
        ("a\tpp\tb\nb\tpp\tc\nc\tpp\ta", 1, "Columns 1 and 3 share their ids"),
        ("1,2\n2,3\nTotal,2", 3, "“Total” is not a number"),
        ("1;2\n2;1.000", 2, "“1.000” is not a node"),
        ("1:2,4\n2:1,3\n3:2,4\n4:1,3", 1, "names and the other numbers"),
        ("id,friend,weight\n1,2,5\n1,3,7", 1, "which columns"),
        ("src,a\na,dst\nsrc,dst\nb,dst", 3, "a header or a link"),
        ("1,2\n#N/A,3\n2,3", 2, "“#N/A” is not a node"),
        ("1,2 3\n2,1 3\n3,1 2\n4,1", 1, "“2 3” could be a name or several numbers"),
        ("source,target,weight\nAl [cut,Bo cut],3", 2, "Brackets enclose a separator"),
        ("(: Ann,Bob :),3\nBob :),Cy,1", 1, "Brackets enclose a separator"),
        ("Ann Bo Li {'weight': 1}\nBo Li Cy Wu {'weight': 2}", 1, "which words"),
        ("u,v", 1, "a header or a link"),
        ("0.5 0.25", 1, "“0.5” is not a node"),
        ("a,b\nb,c\nb,\"d", 3, "quotation mark"),
    ] {
        let message = read(text).expect_err(text).message;
        assert!(message.starts_with(&format!("Line {line}: ")) && message.contains(cause), "{text}\n{message}");
    }
    for text in ["", "# nothing", "source,target", "1 1"] {
        assert!(read(text).unwrap_err().message.contains("no links"));
    }
}

#[test]
fn the_other_formats_of_igraph_are_refused_by_name() {
    // How the files of igraph 1.0.0 begin.
    for (text, format) in [
        ("# 0\n1\n2\n3\n4\n", "LGL"),
        ("# Napoleon\nMyriel 1\n# Myriel\nMlleBaptistine 8\n", "LGL"),
        ("Creator \"igraph version 1.0.0\"\nVersion 1\ngraph\n[\n  directed 0\n", "GML"),
        ("/* Created by igraph 1.0.0 */\ngraph {\n  0 [\n    name=0\n  ];\n", "DOT"),
        ("/* Created by igraph 1.0.0 */\ndigraph {\n  0 [\n", "DOT"),
        ("LEDA.GRAPH\nstring\ndouble\n-2\n# Vertices\n5\n", "LEDA"),
        ("p edge 3 2\ne 1 2\ne 2 3\n", "DIMACS"),
        ("p edges 4 3\ne 1 2\ne 2 3\ne 3 4\n", "DIMACS"),
        ("c created by igraph\np max 5 4\nn 1 s\nn 2 t\na 1 2 1\n", "DIMACS"),
    ] {
        let message = read(text).expect_err(text).message;
        assert!(message.contains(format), "{text}\n{message}");
    }
    for text in [
        "# friends\n1 2\n# work\n2 3",
        "# Class of 2019\n1 2\n2 3",
        "# 2019\n1,2\n2,3",
        "# 3\n0 1\n0 2",
        "a b {}\ngraph a {}",
    ] {
        assert_eq!(size(text), (3, 2), "{text}");
    }
}

#[test]
fn an_edge_list_that_could_be_another_format_is_read_with_a_warning() {
    let ring: String = (0..200).map(|node| format!("{node} {}\n", (node + 1) % 200)).collect();
    for (text, expected, warning) in [
        ("# 4\n1 2\n2 3\n3 4\n4 1\n", (4, 4), "LGL"),
        ("# 4\n# 4\n1 2\n1 3\n2 3\n3 4\n", (4, 4), "LGL"),
        (&format!("# 200\n{ring}"), (200, 200), "LGL"),
        ("#0\r\n1\t3\r\n2\t3\r\n", (3, 2), "LGL"),
        ("1 2 0.5 {}\n2 3 0.5 {}", (3, 2), "first two words"),
    ] {
        assert_eq!(size(text), expected, "{text}");
        assert!(read(text).unwrap().summary.contains(warning), "{text}");
    }
    for text in ["# 3 nodes\n1 2\n2 3", "# 3\n1, 2\n2, 3", "p max 3\nmax q 4"] {
        assert_eq!(size(text), (3, 2), "{text}");
        assert!(!read(text).unwrap().summary.contains("Warning"), "{text}");
    }
    assert!(read("# 4\n1 2\n2 3\n3").unwrap_err().message.starts_with("Line 4: Expected two nodes"));
}

#[test]
fn weighted_lgl_is_refused_by_its_extension() {
    let lab = Lab::new("edge-list-lgl");
    lab.write("star.LGL", "# 0\n1 3\n2 3\n3 3\n4 3\n");
    lab.refuses("run --topology star.LGL", "This is an LGL file.");
}

/// Returns the numbers of nodes and links.
fn size(text: &str) -> (u32, usize) {
    let graph = read(text).unwrap();
    let Ok(Shape::Lists(lists)) = Shape::parse(&graph.topology) else { panic!("{}", graph.topology) };
    (graph.nodes, lists.iter().map(|(_, peers)| peers.len()).sum::<usize>() / 2)
}

#[test]
fn the_columns_of_a_bipartite_konect_file_are_two_sets() {
    let graph = read("% bip unweighted\n% 5 4 3\n1 1\n2 1\n2 2\n3 3\n4 3\n").unwrap();
    assert_eq!(graph.topology, "lists 1:5 2:5,6 3:7 4:7 5:1,2 6:2 7:3,4");
    assert!(
        graph.summary.starts_with(
            "7 nodes and 5 two-way links. The columns are two sets, which became nodes 1 to 4 and 5 to 7."
        )
    );
    assert_eq!(size("% bipolar cells\n1 2\n2 3"), (3, 2));
}

#[test]
fn contacts_that_start_with_a_time_need_a_header() {
    let pairs = ["301\t302", "302\t305", "305\t308", "308\t311", "311\t314", "301\t305", "308\t314"];
    let contacts: String = (0..24).map(|row| format!("{}\t{}\tA\tB\n", 1000 + 20 * row, pairs[row % 7])).collect();
    for header in ["", "t\ti\tj\tCi\tCj\n"] {
        let message = read(&format!("{header}{contacts}")).unwrap_err().message;
        assert!(message.starts_with("Line 1: Columns 2 and 3 share their ids, so column 1 may be a time"), "{message}");
    }
    assert_eq!(size(&format!("time\tsource\ttarget\tCi\tCj\n{contacts}")), (6, 7));
    assert_eq!(size("0 1 1\n0 2 2\n0 3 3\n0 4 1\n0 5 2"), (6, 5), "a star's weights are not nodes");
    // These may be times and pairs, or weighted links between two sets.
    for text in ["20 1 5\n40 2 6\n60 1 7\n80 2 5", "125 2 3\n104 4 2\n110 3 4\n125 4 5"] {
        assert!(read(text).unwrap().summary.contains("Warning: the first two columns"), "{text}");
    }
}

#[test]
fn some_links_may_lack_a_weight_if_the_file_cannot_be_an_adjacency_list() {
    assert_eq!(size("0 1 2.5\n1 2\n2 3\n3 4 0.5\n4 5"), (6, 5));
    assert_eq!(size("source target weight\n0 1 2\n1 2\n2 3\n3 4 5\n4 5"), (6, 5));
}

#[test]
fn an_open_bracket_within_a_name_is_text() {
    assert_eq!(size("1 2 (old link\n2 3 x"), (3, 2));
    let graph = read("source,target\nAnn :(,Bob\nBob,Cy").unwrap();
    assert_eq!(graph.named_topology, "lists 1:2 2:1,3 3:2 names Ann%20%3A%28 Bob Cy");
    assert_eq!(size("Source,Target,Weight\nAl [cut,\"Bo, B\",1\nAl [cut,Cy [whole],2"), (3, 2));
    assert_eq!(size("source,target\nBob,Ann :(\n\"Ann :(\",Cy"), (3, 2));
}

#[test]
fn brackets_in_two_names_do_not_join_them() {
    let names = "lists 1:2 2:1,3 3:2 names Ann%20%3A%28 Bob%20%3A%29 Cy";
    for text in ["source,target,weight\nAnn :(,Bob :),3\nBob :),Cy,1", "Ann :( ; Bob :)\nBob :);Cy"] {
        assert_eq!(read(text).unwrap().named_topology, names, "{text}");
    }
    assert_eq!(size("Ann:[ Bob:] 3\nBob:] Cy 1"), (3, 2));
    assert_eq!(size("source,target\nParis (Texas, US),Rome\nRome,Oslo"), (3, 2));
}

#[test]
fn a_name_may_consist_of_digits_and_spaces() {
    // networkx reads five nodes and four links.
    assert_eq!(size("Source,Target\nAda,Comet 3\nBen,Comet 3\nBen,1984 12\nCleo,1984 12"), (5, 4));
    assert_eq!(size("\"1984 11\",\"1984 12\"\n\"1984 12\",\"1985 1\""), (3, 2));
}

#[test]
fn messages_do_not_double_the_quotes_in_a_name() {
    let name = r#""Robert ""Bob"" Lee""#;
    let summary = read(&format!("source,target\n{name},Ann\n{},Ann", name.to_uppercase())).unwrap().summary;
    assert!(summary.contains(r#"1 is “Robert "Bob" Lee”"#) && summary.contains("Warning"), "{summary}");
    assert!(!summary.contains(r#""""#), "{summary}");
    assert!(read(&format!("{name},Ann")).unwrap_err().message.contains(r#"“Robert "Bob" Lee” and “Ann”"#));
}

#[test]
#[ignore = "slow"]
fn long_and_wide_lines_are_refused_before_they_are_split() {
    assert!(read(&"a ".repeat(15 << 20)).unwrap_err().message.starts_with("Line 1: This line is longer than 1 MiB"));
    assert!(read(&"a ".repeat(1001)).unwrap_err().message.contains("at most 1000 columns"));
    assert_eq!(size(&format!("1,2{}", ",".repeat(16_382))), (2, 1), "a spreadsheet's empty columns do not count");
}

#[test]
fn a_compressed_file_is_refused() {
    let lab = Lab::new("edge-list-gzip");
    // The output of `echo 1 2 | gzip -n`.
    lab.write(
        "edges.txt.gz",
        b"\x1f\x8b\x08\x00\x00\x00\x00\x00\x00\x03\x33\x54\x30\xe2\x02\x00\x57\xbb\x3b\x5c\x04\x00\x00\x00",
    );
    lab.refuses("run --topology edges.txt.gz", "edges.txt.gz cannot be read. It is not UTF-8 text.");
}

#[test]
#[ignore = "slow"]
fn the_largest_graph_reopens_as_a_scenario() {
    // Disjoint pairs give the most nodes per link, and so the longest adjacency lists.
    let text: String = (0..MAX_LINKS).map(|link| format!("{} {}\n", 2 * link, 2 * link + 1)).collect();
    let graph = read(&text).unwrap();
    let saved = format!("gossip 6\nnodes {}\ntopology {}\n", graph.nodes, graph.topology);
    assert!(saved.len() + (1 << 20) < scenario::MAX_SCENARIO_BYTES, "commands keep a MiB");
    Shape::parse(&scenario::read(&saved).unwrap().topology).unwrap().check(graph.nodes).unwrap();
    assert!(read(&(text + "1 2")).unwrap_err().message.starts_with("Line 100001: An edge list can have at most"));
}

#[test]
#[ignore = "slow"]
fn a_file_sets_the_topology_and_the_size() {
    let lab = Lab::new("edge-list");
    lab.write("edges.txt", EDGES);
    for task in ["run", "sweep --runs 2"] {
        let (out, err) = lab.exits(0, &format!("{task} --topology edges.txt"));
        assert_eq!(out, lab.text(&format!("{task} -n 5 --topology '{LISTS}'")));
        assert!(err.contains("edges.txt: 5 nodes and 5 two-way links. Ids 0 to 4 became nodes 1 to 5."), "{err}");
    }
    lab.write("ring", EDGES);
    assert_eq!(lab.json("run --topology ring")["topology"], "ring");
    lab.refuses("run edges.txt", "--topology edges.txt");
    lab.refuses("run --topology edges.txt -n 9", "has 5 nodes");
    lab.refuses("run --topology missing.txt", "cannot be read");
    lab.refuses("sweep --topology edges.txt,mesh", "cannot be in a list");
    lab.refuses("sweep --topology edges.txt --each edges.txt", "would lose what it holds");
}

proptest! {
    #[test]
    fn whatever_is_accepted_is_a_valid_topology(text in "(([0-3aé\"(#.]{0,2}|from|to)[ ,;\t\n\n]){0,16}") {
        if let Ok(graph) = read(&text) {
            Shape::parse(&graph.named_topology).unwrap().check(graph.nodes).unwrap();
        }
    }
}
