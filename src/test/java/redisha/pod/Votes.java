package redisha.pod;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;

/** A Sentinel for each member. */
final class Votes implements AutoCloseable {
    private final List<FakeSentinel> sentinels = new ArrayList<>();

    Votes(Members members) throws IOException {
        int port = members.release().sentinel().ports().plain();
        for (int i = 0; i < members.release().replicas(); i++) {
            sentinels.add(new FakeSentinel(members.address(i), port, "127.0.0.1"));
        }
    }

    FakeSentinel of(int index) {
        return sentinels.get(index);
    }

    void name(String master) {
        sentinels.forEach(sentinel -> sentinel.names(master));
    }

    void name(int index, String master) {
        sentinels.get(index).names(master);
    }

    @Override
    public void close() throws IOException {
        for (FakeSentinel sentinel : sentinels) {
            sentinel.close();
        }
    }
}
