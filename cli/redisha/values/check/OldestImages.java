package redisha.values.check;

import redisha.redis.ImageVersion;

/** Refuses images that are too old for the rendered files. */
record OldestImages(CheckedValues values) {

    void check() {
        atLeast("image", new ImageVersion("redis", 602), "the scripts, which pause writes during a hand-over,");
        if (values.isOn("haproxy.enabled") && !values.isOn("haproxy.customConfig")) {
            atLeast("haproxy.image", new ImageVersion("haproxy", 206), "the directives in haproxy.cfg");
        }
    }

    private void atLeast(String image, ImageVersion oldest, String users) {
        ImageVersion.of(values.text(image + ".repository") + ":" + values.text(image + ".tag"))
                .filter(version -> version.product().equals(oldest.product()) && version.number() < oldest.number())
                .ifPresent(version -> values.error(
                        image + ".tag",
                        "is " + version + ", but " + users + " need " + oldest + " or newer",
                        "Give a newer tag, or remove it for the default."));
    }
}
