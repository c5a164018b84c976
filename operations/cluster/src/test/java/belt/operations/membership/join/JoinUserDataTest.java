package belt.operations.membership.join;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class JoinUserDataTest {
    private static final String OURS = "#!/bin/sh\necho belt\n";

    @Test
    void isOurScriptAloneWhereTheOperatorHasNoneOrHisIsInsideIt() {
        assertThat(JoinUserData.together(OURS, "")).isEqualTo(OURS);
        assertThat(JoinUserData.together(OURS, "#!/bin/bash\nx\n")).isEqualTo(OURS);
    }

    @Test
    void goesBesideACloudConfig() {
        assertThat(JoinUserData.together(OURS, "#cloud-config\npackages: [jq]\n"))
                .contains("text/cloud-config", "packages: [jq]", "text/x-shellscript", "echo belt");
    }
}
