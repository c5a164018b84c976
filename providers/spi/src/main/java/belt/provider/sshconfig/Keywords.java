package belt.provider.sshconfig;

import java.util.Set;

/// The keywords of ssh_config in OpenSSH 9.2, with former and later ones, and those that Debian and macOS add.
final class Keywords {
    private static final String NAMES =
            """
            addkeystoagent addressfamily afstokenpassing batchmode bindaddress bindinterface
            canonicaldomains canonicalizefallbacklocal canonicalizehostname canonicalizemaxdots
            canonicalizepermittedcnames casignaturealgorithms certificatefile
            challengeresponseauthentication channeltimeout checkhostip cipher ciphers clearallforwardings
            compression compressionlevel connectionattempts connecttimeout controlmaster controlpath
            controlpersist dsaauthentication dynamicforward enableescapecommandline enablesshkeysign
            escapechar exitonforwardfailure fallbacktorsh fingerprinthash forkafterauthentication
            forwardagent forwardx11 forwardx11timeout forwardx11trusted gatewayports globalknownhostsfile
            globalknownhostsfile2 gssapiauthentication gssapiclientidentity gssapidelegatecredentials
            gssapikexalgorithms gssapikeyexchange gssapirenewalforcesrekey gssapiserveridentity
            gssapitrustdns hashknownhosts host hostbasedacceptedalgorithms hostbasedauthentication
            hostbasedkeytypes hostkeyalgorithms hostkeyalias hostname identitiesonly identityagent
            identityfile identityfile2 ignoreunknown include ipqos kbdinteractiveauthentication
            kbdinteractivedevices keepalive kerberosauthentication kerberostgtpassing kexalgorithms
            knownhostscommand localcommand localforward loglevel logverbose macs match
            nohostauthenticationforlocalhost numberofpasswordprompts obscurekeystroketiming
            passwordauthentication permitlocalcommand permitremoteopen pkcs11provider port
            preferredauthentications protocol protocolkeepalives proxycommand proxyjump proxyusefdpass
            pubkeyacceptedalgorithms pubkeyacceptedkeytypes pubkeyauthentication refuseconnection rekeylimit
            remotecommand remoteforward requesttty requiredrsasize revokedhostkeys rhostsauthentication
            rhostsrsaauthentication rsaauthentication securitykeyprovider sendenv serveralivecountmax
            serveraliveinterval sessiontype setenv setuptimeout skeyauthentication smartcarddevice stdinnull
            streamlocalbindmask streamlocalbindunlink stricthostkeychecking syslogfacility tag tcpkeepalive
            tisauthentication tunnel tunneldevice updatehostkeys useblacklistedkeys usekeychain
            useprivilegedport user userknownhostsfile userknownhostsfile2 useroaming usersh verifyhostkeydns
            versionaddendum visualhostkey warnweakcrypto xauthlocation
            """;
    private static final Set<String> ALL = Set.of(NAMES.strip().split("\\s+", -1));

    private Keywords() {}

    /// @param keyword in lower case
    static boolean has(String keyword) {
        return ALL.contains(keyword);
    }
}
