package redisha.cluster;

import io.fabric8.kubernetes.api.model.AuthInfo;
import io.fabric8.kubernetes.api.model.Cluster;
import io.fabric8.kubernetes.api.model.Config;
import io.fabric8.kubernetes.api.model.Context;
import io.fabric8.kubernetes.api.model.ExecConfig;
import io.fabric8.kubernetes.api.model.NamedAuthInfo;
import io.fabric8.kubernetes.api.model.NamedCluster;
import io.fabric8.kubernetes.api.model.NamedContext;
import io.fabric8.kubernetes.client.internal.KubeConfigUtils;
import io.fabric8.kubernetes.client.utils.Utils;
import java.io.File;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import redisha.finding.SimilarWord;
import redisha.finding.UserError;

/**
 * The contexts of one or several kubeconfig files; the first file that defines something wins. Of their content only names and
 * addresses are ever printed.
 */
final class Contexts {
    private final List<File> files;
    private final List<Config> contents;

    private Contexts(List<File> files, List<Config> contents) {
        this.files = files;
        this.contents = contents;
    }

    static Contexts of(List<File> files) {
        return new Contexts(files, files.stream().map(Contexts::parsed).toList());
    }

    private static Config parsed(File file) {
        try {
            return withAbsolutePaths(KubeConfigUtils.parseConfig(file), file);
        } catch (RuntimeException e) {
            // Its parsers throw each their own; their reasons quote the file, and that holds secrets.
            throw new UserError(
                    "cannot understand the kubeconfig " + file,
                    "See what 'kubectl config view --kubeconfig " + file + "' says.");
        }
    }

    /** A path counts from the folder of the file that has it. */
    private static Config withAbsolutePaths(Config config, File file) {
        UnaryOperator<String> absolute = path -> Utils.isNullOrEmpty(path)
                ? null
                : file.toPath()
                        .toAbsolutePath()
                        .resolveSibling(path)
                        .normalize()
                        .toString();
        Contexts one = new Contexts(List.of(file), List.of(config));
        one.all(Config::getClusters)
                .map(NamedCluster::getCluster)
                .filter(Objects::nonNull)
                .forEach(cluster -> cluster.setCertificateAuthority(absolute.apply(cluster.getCertificateAuthority())));
        one.all(Config::getUsers)
                .map(NamedAuthInfo::getUser)
                .filter(Objects::nonNull)
                .forEach(user -> {
                    user.setClientCertificate(absolute.apply(user.getClientCertificate()));
                    user.setClientKey(absolute.apply(user.getClientKey()));
                    user.setTokenFile(absolute.apply(user.getTokenFile()));
                    ExecConfig plugin = user.getExec();
                    if (plugin != null && String.valueOf(plugin.getCommand()).contains(File.separator)) {
                        plugin.setCommand(absolute.apply(plugin.getCommand()));
                    }
                });
        return config;
    }

    /** A context as the client reads it. It knows the file to which a renewed token of OpenID Connect is written. */
    io.fabric8.kubernetes.client.Config merged(String name) {
        var merged = io.fabric8.kubernetes.client.Config.empty();
        KubeConfigUtils.merge(merged, name, contents.toArray(Config[]::new));
        return merged;
    }

    /**
     * The name of a context that leads to a server.
     *
     * @param wanted empty for the current one
     */
    String choose(String wanted) {
        String name = wanted.isEmpty() ? current() : wanted;
        Context context =
                context(name).orElseThrow(() -> new UserError(in("there is no context '" + name + "'"), meant(name)));
        if (cluster(context)
                .map(Cluster::getServer)
                .filter(Utils::isNotNullOrEmpty)
                .isEmpty()) {
            throw new UserError(
                    in("context " + name + " names the cluster '" + context.getCluster()
                            + "', of which there is no server"),
                    "Give the cluster a server, or choose another context with --context.");
        }
        return name;
    }

    /** Without credentials when no file has the user, as for kubectl. */
    AuthInfo user(Context context) {
        return all(Config::getUsers)
                .filter(each -> Objects.equals(each.getName(), context.getUser()))
                .findFirst()
                .map(NamedAuthInfo::getUser)
                .orElseGet(AuthInfo::new);
    }

    private String current() {
        return contents.stream()
                .map(Config::getCurrentContext)
                .filter(Utils::isNotNullOrEmpty)
                .findFirst()
                .orElseThrow(() -> new UserError(in("no context is current"), choice()));
    }

    Optional<Context> context(String name) {
        return all(Config::getContexts)
                .filter(each -> name.equals(each.getName()) && each.getContext() != null)
                .findFirst()
                .map(NamedContext::getContext);
    }

    Optional<Cluster> cluster(Context context) {
        return all(Config::getClusters)
                .filter(each -> Objects.equals(each.getName(), context.getCluster()))
                .findFirst()
                .map(NamedCluster::getCluster);
    }

    private String meant(String name) {
        return SimilarWord.of(name, names())
                .map(near -> "Did you mean '" + near + "'?")
                .orElse(choice());
    }

    private String choice() {
        return names().isEmpty()
                ? "It holds no context at all."
                : "Choose one with --context: " + String.join(", ", names()) + ".";
    }

    private List<String> names() {
        return all(Config::getContexts)
                .map(NamedContext::getName)
                .filter(Objects::nonNull)
                .distinct()
                .sorted()
                .toList();
    }

    private <T> Stream<T> all(Function<Config, List<T>> what) {
        return contents.stream().map(what).filter(Objects::nonNull).flatMap(List::stream);
    }

    private String in(String problem) {
        return files.stream().map(File::toString).collect(Collectors.joining(", ")) + ": " + problem;
    }
}
