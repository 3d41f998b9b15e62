package redisha.check;

import java.util.List;
import java.util.Map;

/**
 * What {@code templates/update/keep.ftl} knows about an installed release. {@code _installed.tpl} finds the same for the chart.
 *
 * @param name of its StatefulSet
 * @param byAnotherChart whether something else than redisha has installed that
 * @param variables the names of the variables of its Redis and Sentinel
 * @param textWithIds a text that has the ids of its Sentinels in it
 * @param hasProxies whether it has HAProxy
 * @param proxiesApartBy the topology keys of the required anti-affinity of its proxies
 * @param images of the containers {@code redis} and {@code haproxy}, by those names
 * @param announce the spec of its first announce Service, or an empty map
 */
public record Found(
        boolean byHelm,
        String name,
        boolean byAnotherChart,
        List<String> variables,
        String textWithIds,
        boolean hasProxies,
        List<String> proxiesApartBy,
        Map<String, String> images,
        Map<?, ?> announce) {}
