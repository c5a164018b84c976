package belt.playbooks.parse;

import belt.core.BeltException;
import belt.core.Nearest;
import belt.playbooks.PlaybookProblem;
import belt.playbooks.task.Entry;
import belt.playbooks.task.Task;
import belt.playbooks.task.Wildcard;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;

/// Leaves out of a playbook what stands before a task. Plays that begin later keep their facts, and so does that one.
///
/// @param name of the task, maybe with `*`
record StartAt(String name) {
    Playbook in(Playbook playbook) {
        List<Playbook.Play> plays = playbook.plays();
        for (int i = 0; i < plays.size(); i++) {
            Playbook.Play play = plays.get(i);
            if (play.tasks().stream().anyMatch(this::isMeant)) {
                var rest = new ArrayList<Playbook.Play>();
                rest.add(play.with(sections(play.sections())));
                rest.addAll(plays.subList(i + 1, plays.size()));
                return new Playbook(playbook.folder(), rest);
            }
        }
        List<String> names =
                plays.stream().flatMap(play -> play.tasks().stream()).map(Task::name).toList();
        String hint = Nearest.hint(name, names);
        throw new BeltException.NotFound(
                PlaybookProblem.FORM,
                "the playbook has no task '" + name + "'" + (hint.isEmpty() ? "" : "; " + hint));
    }

    private boolean isMeant(Task task) {
        Pattern pattern = Wildcard.compile(name);
        return task.name().equals(name) || pattern.matcher(task.name()).matches();
    }

    private List<List<Entry>> sections(List<List<Entry>> sections) {
        var rest = new ArrayList<List<Entry>>();
        boolean found = false;
        for (List<Entry> section : sections) {
            rest.add(found ? section : from(section));
            found |= has(section);
        }
        return rest;
    }

    private boolean has(List<Entry> entries) {
        return entries.stream().flatMap(Entry::all).anyMatch(this::isMeant);
    }

    /// Nothing is left of a list without the task.
    private List<Entry> from(List<Entry> entries) {
        var rest = new ArrayList<Entry>();
        for (Entry entry : entries) {
            if (!rest.isEmpty()) {
                rest.add(entry);
            } else if (entry.all().anyMatch(this::isMeant)) {
                rest.add(entry instanceof Entry.Block block ? inside(block) : entry);
            }
        }
        return rest;
    }

    private Entry inside(Entry.Block block) {
        boolean early = has(block.tasks());
        return new Entry.Block(
                from(block.tasks()),
                early ? block.rescue() : from(block.rescue()),
                early || has(block.rescue()) ? block.always() : from(block.always()));
    }
}
