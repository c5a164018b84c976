package belt.linux;

import java.io.IOException;
import java.nio.file.DirectoryIteratorException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/// A process that keeps a listening Unix socket open while its daemon restarts. Clients wait in the socket's queue
/// meanwhile, and bind mounts of the socket in containers stay valid.
///
/// @param process was started with the socket as its standard input, and listens on no other socket
public record SocketHolder(ProcessId process) {
    private static final Path DESCRIPTORS = Path.of("/proc/self/fd");
    private static final Object STANDARD_INPUT = new Object();
    private static final int MAX_ATTEMPTS = 20;

    /// The protocol and flags of a listening socket in `/proc/net/unix`.
    private static final String LISTENING = " 00000000 00010000 ";

    /// `EBADF`
    private static final int BAD_DESCRIPTOR = 9;

    /// Starts a program with one of this process's listening sockets as its standard input.
    ///
    /// @param bound the path to which the socket was bound
    /// @throws IOException if there is no such socket, or the program cannot be started
    public static SocketHolder start(Path bound, List<String> command) throws IOException {
        int socket = descriptorOf(bound);
        // Java lets a child inherit standard input, output and errors only
        synchronized (STANDARD_INPUT) {
            int before = check("dup", Descriptors.copy(0));
            try {
                check("dup3", Descriptors.copy(socket, 0, 0));
                Process child =
                        new ProcessBuilder(command)
                                .redirectInput(ProcessBuilder.Redirect.INHERIT)
                                .redirectOutput(ProcessBuilder.Redirect.DISCARD)
                                .redirectError(ProcessBuilder.Redirect.DISCARD)
                                .start();
                return new SocketHolder(
                        ProcessId.find(child.pid())
                                .orElseThrow(
                                        () -> new IOException(command.getFirst() + " has exited")));
            } finally {
                Descriptors.copy(before, 0, 0);
                Native.close(before);
            }
        }
    }

    /// Replaces one of this process's sockets, which does not accept connections yet, by the held one. From then on
    /// this process accepts the held socket's connections.
    ///
    /// @param bound the path to which this process's socket was bound
    /// @throws IOException if the kernel does not hand the socket over, as before Linux 5.6
    public void takeOver(Path bound) throws IOException {
        int ours = descriptorOf(bound);
        int holder = check("pidfd_open", Descriptors.ofProcess(process.pid()));
        try {
            int held = takeSocket(holder);
            try {
                check("dup3", Descriptors.copy(held, ours, Descriptors.CLOSE_ON_EXEC));
            } finally {
                Native.close(held);
            }
        } finally {
            Native.close(holder);
        }
    }

    /// A shell moves its standard input to another descriptor while it runs a command with redirected input, so the socket has no
    /// fixed number, and it can move between the listing and the copy. The shell may also be connected to a name service.
    private int takeSocket(int holder) throws IOException {
        Path descriptors = Path.of("/proc/" + process.pid() + "/fd");
        Set<String> listening = sockets(line -> line.contains(LISTENING));
        for (int attempt = 0; attempt < MAX_ATTEMPTS; attempt++) {
            try (DirectoryStream<Path> all = Files.newDirectoryStream(descriptors)) {
                for (Path each : all) {
                    int taken = Descriptors.takeFrom(holder, numberOf(each));
                    if (taken == -BAD_DESCRIPTOR) {
                        continue;
                    }
                    check("pidfd_getfd", taken);
                    if (listening.contains(
                            targetOf(DESCRIPTORS.resolve(Integer.toString(taken))))) {
                        return taken;
                    }
                    Native.close(taken);
                }
            } catch (DirectoryIteratorException e) {
                throw new IOException("cannot list " + descriptors, e);
            }
        }
        throw new IOException("process " + process.pid() + " holds no listening socket");
    }

    private static int numberOf(Path descriptor) {
        return Integer.parseInt(descriptor.getFileName().toString());
    }

    private static int check(String call, int result) throws IOException {
        if (result < 0) {
            throw new IOException(call + " failed with error " + -result);
        }
        return result;
    }

    /// Another process may hold a socket that was bound to the same path earlier.
    private static int descriptorOf(Path bound) throws IOException {
        Set<String> targets = sockets(line -> line.endsWith(" " + bound));
        if (targets.isEmpty()) {
            throw new IOException("no process is listening on " + bound);
        }
        try (DirectoryStream<Path> all = Files.newDirectoryStream(DESCRIPTORS)) {
            for (Path each : all) {
                if (targets.contains(targetOf(each))) {
                    return numberOf(each);
                }
            }
        }
        throw new IOException("this process does not listen on " + bound);
    }

    private static String targetOf(Path descriptor) {
        try {
            return Files.readSymbolicLink(descriptor).toString();
        } catch (IOException e) {
            return ""; // closed since the folder was listed
        }
    }

    /// `/proc/net/unix` has one line per socket: number, references, protocol, flags, type, state, inode, path.
    private static Set<String> sockets(Predicate<String> wanted) throws IOException {
        return Files.readAllLines(Path.of("/proc/net/unix")).stream()
                .filter(wanted)
                .map(line -> "socket:[" + line.strip().split("\\s+")[6] + "]")
                .collect(Collectors.toSet());
    }
}
