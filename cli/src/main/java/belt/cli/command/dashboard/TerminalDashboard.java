package belt.cli.command.dashboard;

import belt.cli.command.dashboard.Frame.Area;
import belt.cli.command.dashboard.Frame.Page;
import belt.cli.term.FullScreen;
import belt.cli.term.FullScreen.Typed;
import belt.operations.diagnosis.dashboard.BoardFeed;
import java.time.Duration;
import java.time.InstantSource;
import java.time.ZoneId;

/// The dashboard in the terminal, until the operator quits.
final class TerminalDashboard {
    /// How often the screen is looked at without a key: redrawing sends only what has changed.
    private static final Duration TICK = Duration.ofMillis(250);

    private final FullScreen screen;
    private final BoardFeed feed;
    private final InstantSource clock;
    private final boolean colours;
    private Page page = Page.OVERVIEW;
    private int scroll;
    private String filter = "";
    private boolean typing;

    TerminalDashboard(FullScreen screen, BoardFeed feed, InstantSource clock, boolean colours) {
        this.screen = screen;
        this.feed = feed;
        this.clock = clock;
        this.colours = colours;
    }

    void run() {
        boolean on = true;
        while (on) {
            var area = new Area(screen.columns(), screen.rows(), colours);
            Frame.Shown shown =
                    new Frame(
                                    feed.board(),
                                    page,
                                    scroll,
                                    filter,
                                    typing,
                                    area,
                                    clock.instant(),
                                    ZoneId.systemDefault())
                            .shown();
            scroll = shown.scroll();
            screen.draw(shown.lines());
            Typed typed = screen.key(TICK);
            on = typed == null || (typed.key() == null ? character(typed.character()) : key(typed));
        }
    }

    /// @return false to quit
    private boolean character(char c) {
        if (typing) {
            filter += Character.isISOControl(c) ? "" : c;
            scroll = 0;
            return true;
        }
        if (c >= '1' && c < '1' + Frame.PAGES.size()) {
            page = Frame.PAGES.get(c - '1');
            scroll = 0;
        }
        switch (c) {
            case '/' -> {
                typing = true;
                filter = "";
            }
            case 'j' -> scroll++;
            case 'k' -> scroll = Math.max(0, scroll - 1);
            default -> {}
        }
        return c != 'q';
    }

    private boolean key(Typed typed) {
        int height = screen.rows() - 4;
        switch (typed.key()) {
            case UP -> scroll = Math.max(0, scroll - 1);
            case DOWN -> scroll++;
            case PAGE_UP -> scroll = Math.max(0, scroll - height);
            case PAGE_DOWN -> scroll += height;
            case BACKSPACE ->
                    filter = filter.isEmpty() ? "" : filter.substring(0, filter.length() - 1);
            case ENTER -> typing = false;
            case ESCAPE -> {
                boolean done = !typing && filter.isEmpty();
                typing = false;
                filter = "";
                return !done;
            }
            case null -> {}
        }
        return true;
    }
}
