package redisha.schemas;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import redisha.manifest.KubeVersion;

/**
 * One minor version of Kubernetes.
 *
 * <p>Two have no models of their own. 1.29 is 1.30 without the fields that came later. 1.38 is 1.37 with what changed in
 * between, as the OpenAPI files of Kubernetes v1.37.4 and v1.38.0 say; once the official Java client has a release for 1.38,
 * that takes their place.
 *
 * @param number 28 stands for 1.28
 * @param models the folder of the models it is read from
 * @param without models and fields, {@code Model.field}, that this minor does not have
 * @param more the file of ours with definitions that these models lack, or nothing
 */
record Minor(int number, String models, List<String> without, Optional<String> more) {
    private static final List<String> CAME_WITH_30 = List.of(
            "V1ContainerStatus.volumeMounts",
            "V1CustomResourceDefinitionVersion.selectableFields",
            "V1JobSpec.managedBy",
            "V1JobSpec.successPolicy",
            "V1NodeStatus.runtimeHandlers",
            "V1PodSecurityContext.appArmorProfile",
            "V1SecurityContext.appArmorProfile",
            "V1ServiceSpec.trafficDistribution",
            "V1ValidatingAdmissionPolicy",
            "V1ValidatingAdmissionPolicyBinding",
            "V1VolumeMount.recursiveReadOnly");

    private static final List<String> WENT_WITH_38 = List.of(
            "V1PodStatus.nodeAllocatableResourceClaimStatuses",
            "V1PodStatus.volumeHealth",
            "V1beta1DeviceClass",
            "V1beta1ResourceClaim",
            "V1beta1ResourceClaimTemplate",
            "V1beta1ResourceSlice");

    static final int OLDEST = KubeVersion.OLDEST.minor();
    static final int NEWEST = KubeVersion.NEWEST.minor();

    static List<Minor> all() {
        List<Minor> all = new ArrayList<>();
        for (int number = OLDEST; number <= NEWEST; number++) {
            all.add(
                    switch (number) {
                        case 29 -> new Minor(29, "1.30", CAME_WITH_30, Optional.empty());
                        case 38 -> new Minor(38, "1.37", WENT_WITH_38, Optional.of("kubernetes-1.38.json"));
                        default -> new Minor(number, "1." + number, List.of(), Optional.empty());
                    });
        }
        return all;
    }

    /** Whether something that came with a version such as {@code 1.34} is there. */
    boolean has(String since) {
        return number >= Integer.parseInt(since.substring("1.".length()));
    }

    @Override
    public String toString() {
        return "1." + number;
    }
}
