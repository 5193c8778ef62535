//! An installation without the product's image states its version and its start script in other ways.

use gossip_workshop::advise::{Config, File, Source};

fn read(text: &str, product: &str) -> Config {
    Config::read(&[File::new("", text)], Some(product)).unwrap()
}

#[test]
fn a_build_step_or_health_check_is_not_the_start_script() {
    for step in [
        "RUN cd /tools && \\\n    python3 setup.py install",
        "run true ; /tools/build.sh",
        "RUN sh -c 'cd /tools && ./build.sh'",
        "RUN <<EOF\ncd /tools\n./build.sh\nEOF",
        "ONBUILD RUN /tools/build.sh",
        "HEALTHCHECK CMD nodetool status || /tools/report.sh",
    ] {
        let build = format!("FROM cassandra:5.0\nCOPY tools /tools\n{step}\n");
        assert_eq!(read(&build, "cassandra").reading.remarks.join(" "), "", "{step}");
        let whole = format!("{build}COPY boot.py /boot.py\nENTRYPOINT [\"/boot.py\"]");
        let remarks = read(&whole, "cassandra").reading.remarks.join(" ");
        assert!(remarks.contains("starts with the script /boot.py,"), "{step}: {remarks}");
    }
}

#[test]
fn a_variable_or_an_archive_pins_the_version_as_an_image_tag_does() {
    for (product, text, version) in [
        ("cassandra", "ADD apache-cassandra-5.0.2-bin.tar.gz /opt/", "5.0.2"),
        ("cassandra", "CMD [\"/opt/apache-cassandra-5.0.2/bin/cassandra\", \"-f\"]", "5.0.2"),
        ("cassandra", "ENV CASSANDRA_VERSION=5.0.2", "5.0.2"),
        ("cassandra", "ENV CASSANDRA_VERSION   4.1.3", "4.1.3"),
        ("cassandra", "RUN dpkg -i cassandra_4.1.3_all.deb; true", "4.1.3"),
        ("cassandra", "FROM cassandra:4.1.3\nADD apache-cassandra-5.0.2-bin.tar.gz /tools/", "4.1.3"),
        ("consul", "ARG CONSUL_VERSION=\"1.20.1\"", "1.20.1"),
        ("consul", "ARG V=0.8.5\nADD https://example.org/consul_${V}_linux_amd64.zip /", "0.8.5"),
        ("redis", "RUN wget https://example.org/redis-7.2.4.tar.gz", "7.2.4"),
        ("alertmanager", "ADD alertmanager-0.27.0.linux-amd64.tar.gz /", "0.27.0"),
    ] {
        let config = read(&format!("FROM debian:bookworm\n{text}"), product);
        let found = config.basis.depends_on.iter().find(|dependency| dependency.setting == "version").unwrap();
        assert_eq!((found.value.as_str(), found.source), (version, Source::File), "{text}");
        assert_eq!(config.reading.knobs, read(&format!("FROM {product}:{version}"), product).reading.knobs, "{text}");
    }
}

#[test]
fn a_version_of_something_else_or_one_of_several_pins_nothing() {
    for (product, text) in [
        ("consul", "ADD consul-template_0.19.5_linux_amd64.zip envconsul_0.7.3_linux_amd64.zip /"),
        ("consul", "ENV CONSUL_TEMPLATE_VERSION=0.19.5"),
        ("consul", "tar xf consul-1.2.0.tgz"),
        ("consul", "CONSUL_VERSION=1.2.0\nhelm install a hashicorp/consul --version $CONSUL_VERSION"),
        ("cassandra", "# ADD apache-cassandra-5.0.2-bin.tar.gz /"),
        ("cassandra", "ADD cassandra-3.tar.gz /backup/"),
        ("cassandra", "ADD apache-cassandra-4.1.3-bin.tar.gz apache-cassandra-5.0.2-bin.tar.gz /"),
    ] {
        let config = read(&format!("{text}\nFROM {product}"), product);
        let found = config.basis.depends_on.iter().find(|dependency| dependency.setting == "version").unwrap();
        assert_eq!(found.source, Source::Assumed, "{text}");
    }
}
