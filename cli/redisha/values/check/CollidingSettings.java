package redisha.values.check;

import redisha.finding.Severity;
import redisha.redis.RedisConf;
import redisha.redis.RedisWords;
import redisha.values.VitalKeys;
import redisha.values.check.ServerSettings.Setting;
import redisha.yaml.KeyPath;

/** Directives that are valid alone, but contradict what redisha writes or the way it runs the server. */
record CollidingSettings(CheckedValues values, ServerSettings settings) {
    private static final String REMOVE = "Remove it.";

    void check() {
        for (Setting setting : settings.certain()) {
            if (!RedisWords.hasBalancedQuotes(setting.line().written())) {
                settings.error(
                        setting,
                        "has unbalanced quotes, so the server would not start",
                        "Put the whole word in double quotes, such as \">it's\", with \\\" for a double quote in it.");
            }
            ofAnyServer(setting);
            if (settings.isSentinel()) {
                ofSentinel(setting);
            } else {
                ofRedis(setting);
            }
        }
        if (settings.isCustom()) {
            replaced();
        } else if (settings.isSentinel() && !RedisWords.hasBalancedQuotes(values.text("sentinel.bind"))) {
            values.error("sentinel.bind", "has unbalanced quotes", "Write the addresses without quotes.");
        }
    }

    private void ofAnyServer(Setting setting) {
        switch (setting.name()) {
            case "port" -> samePort(setting, "port");
            case "tls-port" -> {
                if (values.isOn(settings.key("tlsPort")) || settings.lacks("tls-cert-file")) {
                    samePort(setting, "tlsPort");
                }
            }
            case "tls-replication", "tls-cluster" -> tlsLinks(setting);
            case "auth",
                    "password",
                    "redispassword",
                    "existingsecret",
                    "authkey",
                    "tls",
                    "tlsport",
                    "tlsreplication",
                    "authclients",
                    "mastergroupname",
                    "disablecommands",
                    "customconfig",
                    "replicas" ->
                settings.error(setting, "is a key of the values, not a directive", "Check its indentation.");
            case "daemonize" ->
                refuseYes(setting, "would end the container, whose first process is the server", REMOVE);
            case "cluster-enabled" ->
                refuseYes(setting, "starts a Redis Cluster, which cannot work with Sentinel", REMOVE);
            case "replica-announce-ip", "replica-announce-port", "announce-ip", "announce-port" ->
                settings.add(
                        Severity.WARNING,
                        setting,
                        "has no effect, because each member announces its own Service",
                        REMOVE);
            default -> {}
        }
    }

    private void ofRedis(Setting setting) {
        switch (setting.name()) {
            case "replicaof" ->
                settings.error(
                        setting,
                        "would make every member a replica",
                        "Remove it; join.host starts a release as a copy of another server.");
            case "dbfilename", "appendfilename", "appenddirname" -> {
                if (setting.value().matches(".*[/\\\\].*")) {
                    settings.error(
                            setting,
                            "is a path, and Redis takes only a name",
                            "Leave out the folder; the data is in /data.");
                }
            }
            case "dir" -> {
                // The model refuses redis.config.dir whatever its value.
                if (!setting.path().endsWith(".dir") && !setting.value().matches("/data/?|\\./?")) {
                    settings.error(
                            setting,
                            "would move the data away from /data, where the volume is mounted",
                            "Write dir /data.");
                }
            }
            default -> {}
        }
    }

    private void ofSentinel(Setting setting) {
        String name = setting.name();
        boolean ourGroup = setting.line().argument(0).equals(values.text("redis.masterGroupName"));
        if (name.equals("quorum") || name.equals("monitor") && (ourGroup || !settings.isCustom())) {
            settings.error(
                    setting,
                    "collides with the line 'sentinel monitor' that redisha writes",
                    "Use redis.masterGroupName and sentinel.quorum.");
        } else if (name.equals("myid") || !settings.isCustom() && name.matches("known-.*|.*-epoch")) {
            settings.error(setting, "is state that redisha writes for each Sentinel", REMOVE);
        } else if (name.startsWith("primary-reboot") && !settings.isCustom()) {
            settings.error(
                    setting, "is not a name that sentinel.config takes", "Write master-reboot-down-after-period.");
        }
    }

    private void samePort(Setting setting, String key) {
        String path = settings.key(key);
        if (!setting.value().equals(values.isOn(path) ? values.text(path) : "0")) {
            settings.error(
                    setting,
                    "sets another port than " + path + ", which Services, probes and the other members use",
                    "Set " + path + " instead.");
        }
    }

    private void tlsLinks(Setting setting) {
        boolean on = values.isOn(settings.key("tlsPort"))
                && (values.isOn(settings.key("tlsReplication"))
                        || !values.isOn("redis.port")
                        || !values.isOn("sentinel.port"));
        String hint = "Set " + settings.key("tlsPort") + " and " + settings.key("tlsReplication") + " instead.";
        if (setting.name().equals("tls-replication") && on != setting.value().equalsIgnoreCase("yes")) {
            settings.error(setting, "does not fit the port at which the members reach each other", hint);
        } else if (!values.isOn(settings.key("tlsPort")) && settings.lacks("tls-cert-file")) {
            refuseYes(setting, "needs certificates, and there are none", hint);
        }
    }

    private void refuseYes(Setting setting, String problem, String hint) {
        if (setting.value().equalsIgnoreCase("yes")) {
            settings.error(setting, problem, hint);
        }
    }

    /** What the values ask for, and a custom file lacks. */
    private void replaced() {
        missing(settings.key("tlsPort"), "tls-port", true);
        missing(settings.key("port"), "port", true);
        missing(settings.key("disableCommands"), "rename-command", false);
        for (String name : values.merged().entries(settings.key("config")).keySet()) {
            String path = KeyPath.child(settings.key("config"), name);
            missing(path, RedisConf.currentName(name), VitalKeys.isVital(name));
            if (values.isChanged(path)
                    && !settings.lacks(RedisConf.currentName(name))
                    && !values.text(settings.key("customConfig")).contains(".config")) {
                values.add(
                        Severity.WARNING,
                        path,
                        "has no effect, because " + settings.key("customConfig") + " replaces the whole file",
                        REMOVE);
            }
        }
    }

    private void missing(String path, String directive, boolean error) {
        // Redis itself has another default for appendonly.
        boolean wanted = directive.equals("appendonly")
                ? values.isWritten(path) && values.text(path).equals("yes")
                : values.isChanged(path);
        if (wanted && settings.lacks(directive)) {
            values.add(
                    error ? Severity.ERROR : Severity.WARNING,
                    path,
                    "has no effect on the server, because " + settings.key("customConfig") + " replaces the whole file",
                    "Add a line '" + directive + "' there.");
        }
    }
}
