package redisha.cluster;

import io.fabric8.kubernetes.client.utils.IpAddressMatcher;
import io.fabric8.kubernetes.client.utils.Utils;
import java.net.URI;
import java.net.URISyntaxException;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import redisha.finding.UserError;

/** Chooses the proxy for a server by the rules of kubectl, which are those of Go's package httpproxy. */
final class ProxyChoice {
    static final Pattern IP = Pattern.compile("\\d{1,3}(\\.\\d{1,3}){3}|\\[?[\\da-f]*:[\\da-f]*:[\\da-f:.]*]?");

    private final Map<String, String> environment;

    ProxyChoice(Map<String, String> environment) {
        this.environment = environment;
    }

    /**
     * Empty for a direct connection.
     *
     * @param configured the proxy-url of the kubeconfig; may be null
     * @throws UserError for a proxy that the JDK cannot use
     */
    Optional<URI> of(URI server, String configured) {
        if (Utils.isNotNullOrEmpty(configured)) {
            return Optional.of(parsed("proxy-url of the kubeconfig", configured));
        }
        String name = server.getScheme().toUpperCase(Locale.ROOT) + "_PROXY";
        String host = server.getHost().toLowerCase(Locale.ROOT);
        int port = server.getPort() >= 0 ? server.getPort() : server.getScheme().equals("https") ? 443 : 80;
        boolean direct = variable(name).isEmpty()
                || Stream.of(("localhost,127.0.0.0/8,::1," + variable("NO_PROXY"))
                                .toLowerCase(Locale.ROOT)
                                .split(","))
                        .map(String::strip)
                        .anyMatch(entry ->
                                excludes(entry, host) || excludes(entry.replaceFirst(":" + port + "$", ""), host));
        return direct ? Optional.empty() : Optional.of(parsed(name, variable(name)));
    }

    private String variable(String name) {
        String upper = environment.getOrDefault(name, "");
        return upper.isEmpty() ? environment.getOrDefault(name.toLowerCase(Locale.ROOT), "") : upper;
    }

    private static boolean excludes(String entry, String host) {
        if (entry.equals("*")) {
            return true;
        }
        if (IP.matcher(host).matches()) {
            String mask = entry.contains(":") ? "/(\\d\\d?|1[01]\\d|12[0-8])$" : "/([12]?\\d|3[0-2])$";
            return IP.matcher(entry.replaceFirst(mask, "")).matches() && new IpAddressMatcher(entry).matches(host);
        }
        return !entry.isEmpty() && (host.equals(entry) || host.endsWith("." + entry.replaceFirst("^\\*?\\.", "")));
    }

    /** The address is never printed, since it may have a password. */
    private static URI parsed(String setting, String address) {
        try {
            URI proxy = new URI(address.contains("://") ? address : "http://" + address);
            if ("http".equalsIgnoreCase(proxy.getScheme()) && proxy.getHost() != null) {
                return proxy;
            }
        } catch (URISyntaxException e) {
            // It is refused below.
        }
        throw new UserError(
                setting + " is not of the form http://HOST:PORT, and redisha cannot use other proxies",
                ClusterAccess.OTHER_ROUTE);
    }
}
