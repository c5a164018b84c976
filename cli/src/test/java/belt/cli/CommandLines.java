package belt.cli;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/// A line for each command of the catalogue that works in {@link PlanWorld}.
final class CommandLines {
    /// What `--plan` does to a command.
    enum Kind {
        /// Nothing: it only reads.
        READS,
        /// It prints its plan. Without `--plan` the same words change files or the fakes.
        PLANS,
        /// It prints its plan. To act it would need machines to log in to, or that run a job.
        PLANS_FOR_MACHINES,
        /// It is refused.
        REFUSES
    }

    record Row(Kind kind, String line) {
        /// The command's name as in the catalogue.
        String command() {
            List<String> words = List.of(line.split(" "));
            List<String> names = Belt.tree().names();
            String two = String.join(" ", words.subList(0, Math.min(2, words.size())));
            return names.contains(two) ? two : words.getFirst();
        }

        /// The exit code with `--plan`.
        int planExit() {
            return kind == Kind.REFUSES ? 2 : 0;
        }

        /// The words that carry it out without a question.
        String[] acting(String... before) {
            var words = new ArrayList<>(List.of(before));
            words.addAll(
                    List.of(
                            "-y",
                            "--timeout",
                            "5s",
                            "--accept-risk",
                            "data-loss,cost,lose-access,lose-quorum"));
            return words(words.toArray(String[]::new));
        }

        String[] words(String... before) {
            var words = new ArrayList<>(List.of(before));
            words.addAll(List.of(line.split(" ")));
            return words.toArray(String[]::new);
        }
    }

    private static final Map<Kind, String> LINES =
            Map.of(
                    Kind.READS,
                    """
                    use
                    cluster ls
                    cluster config
                    env
                    firewall plan --context ocean --admin-cidr 203.0.113.7
                    ls
                    status
                    active
                    ip node1
                    account ls
                    account check
                    provider ls
                    inventory --list
                    provider check fake
                    node ls
                    cert status
                    cert verify node1
                    operator ls
                    image ls
                    volume ls
                    node ps node1
                    node inspect node1
                    service ls
                    why web
                    top
                    doctor node1
                    net explain web
                    monitor status
                    alert ls
                    dashboard
                    history
                    op ls
                    bench compare bench.json bench.json
                    plan stop node2
                    events
                    service ps web
                    service inspect web
                    secret ls
                    secret inspect spare
                    config ls
                    config inspect spare
                    network ls
                    network inspect spare
                    logs web
                    service logs web
                    stack ls
                    stack ps old
                    stack services old
                    stack config -c shop.yaml
                    compose config -f shop.yaml
                    compose top -p absent
                    compose version
                    compose ps -p old
                    compose images -p old
                    compose port -p old web 80
                    compose logs -p old
                    machine active
                    machine config node1
                    machine env node1
                    machine help
                    machine inspect node1
                    machine ip node1
                    machine ls
                    machine ls -t 5
                    machine status node1
                    machine url node1
                    machine version
                    swarm join-token worker
                    swarm list nodes://10.0.0.[1:3]
                    expand node[1:3]
                    completion bash
                    manual
                    version
                    help
                    """,
                    Kind.PLANS,
                    """
                    use prod
                    cluster new --driver fake next
                    cluster update region=a
                    cluster rm prod
                    cluster backup demo.backup
                    cluster restore saved.backup node3
                    init node3
                    join node3
                    swarm join node1 node3
                    swarm init node3
                    swarm leave node2
                    swarm ca --rotate --detach
                    monitor up --detach node2
                    monitor up --detach --influxdb node2
                    monitor down
                    alert test
                    monitor push http://192.0.2.9:8086/write?db=telegraf
                    operator create ada --role read
                    operator renew bob
                    operator revoke bob
                    volume rm spare
                    create 512mb --bare web9
                    create s-1vcpu-1gb web9 --bare --context ocean
                    resume --bare
                    rollback
                    gc
                    adopt tag:demo
                    adopt tag:ocean --driver digitalocean
                    firewall apply --context ocean --admin-cidr 203.0.113.7
                    ls --refresh
                    active node2
                    rm node2
                    start node3
                    stop node2
                    restart node3
                    resize s-2vcpu-4gb web --context ocean
                    account add more digitalocean access-token=env:TOKEN
                    account rm work
                    down demo.yaml
                    node update --availability drain node2
                    node drain node2
                    node promote node2
                    node demote node1
                    node rm node2
                    doctor --fix node2
                    service create --detach --name api hello
                    service scale --detach web=4
                    service update --detach --image hello:2 web
                    service update --detach --rollback web
                    service rollback --detach web
                    service rm web
                    secret create word shop.yaml
                    secret set --detach -p shop TOKEN --from-file shop.yaml
                    secret import --detach -p shop shop.env
                    secret rm spare
                    config create page shop.yaml
                    config rm spare
                    network create shop
                    network rm spare
                    undo 1
                    apply saved.plan
                    record shop.playbook
                    put objects.json
                    op cancel 7
                    support bundle --nodes node1 trouble.zip
                    stack deploy --detach -c shop.yaml shop
                    stack deploy --detach -c shop.yaml --prune old
                    stack rollback --detach old
                    stack rm old
                    compose rollback -d -p old
                    compose down -p old
                    image push --archive shop.yaml shop:1
                    image pull nginx:1
                    machine create -d fake --bare box
                    machine env --docker-context box node1
                    machine kill node2
                    machine restart node3
                    machine rm node2
                    machine start node3
                    machine stop node2
                    import belt old
                    import docker-machine dm
                    import swarm nodes://127.0.0.1:1
                    """,
                    Kind.PLANS_FOR_MACHINES,
                    """
                    cluster autoscale
                    cluster rotate-keys join-tokens
                    cluster resume
                    image rm shop:9
                    bench run --fail-over
                    up new.yaml
                    up demo.yaml
                    up app.yaml
                    compose up -d -f shop.yaml -p shop
                    compose pull -f pulled/compose.yaml -p shop
                    compose restart -p old
                    compose stop -p old
                    compose start -p old
                    compose maintenance off -p old
                    stack maintenance off old
                    compose rm -s -f -p old
                    create 512mb --join worker web9
                    play play.yaml node1
                    node accept node3
                    provider check fake --self-test --size 512mb
                    machine mount node1:/srv data
                    machine provision node1
                    machine regenerate-certs --client-certs node1
                    machine upgrade node1
                    cert renew node1
                    tune node1
                    manager upgrade node1
                    node replace node2 node3
                    volume move data node2
                    volume restore data
                    volume backup data
                    volume snapshots data
                    rebalance
                    node upgrade node2
                    upgrade
                    repair node1
                    """,
                    Kind.REFUSES,
                    """
                    docker ps
                    manage
                    shell
                    op attach 7
                    exec web sh
                    port-forward web 80
                    compose exec web sh
                    compose run web sh
                    compose kill -p old
                    compose build
                    compose cp web:/etc/hosts hosts
                    scp play.yaml node1:play.yaml
                    ssh node1 reboot
                    machine ssh node1 reboot
                    machine scp play.yaml node1:play.yaml
                    """);

    static final List<Row> ROWS =
            LINES.entrySet().stream()
                    .flatMap(kind ->
                            kind.getValue().lines().map(line -> new Row(kind.getKey(), line)))
                    .toList();

    private CommandLines() {}

    /// The lines whose plan can be saved.
    static List<String> savable() {
        return ROWS.stream()
                .filter(row -> row.kind() != Kind.READS && row.planExit() == 0)
                .map(Row::line)
                .sorted()
                .toList();
    }
}
