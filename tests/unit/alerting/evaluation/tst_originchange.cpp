#include "alertrules.h"

#include "features/alerting/evaluation/originchange.h"
#include "features/alerting/routing/originbranches.h"

#include <QRandomGenerator>
#include <QTest>

using namespace mdash;
using namespace Qt::Literals::StringLiterals;
using namespace std::chrono_literals;

/// Alerts of a rule whose origin changes. The origin "trial1" is routed to a contact point in shadow mode.
class tst_OriginChange : public QObject
{
    Q_OBJECT

    AlertRule m_rule;
    NotificationConfig m_config;
    AlertInstances m_instances;

    [[nodiscard]] AlertRule ruleWith(const std::string &origin) const
    {
        AlertRule rule = m_rule;
        if (!origin.empty())
            rule.labels[originLabel] = origin;
        return rule;
    }

    /// The transitions of an evaluation, each as "origin:state", in alphabetical order.
    std::string at(qint64 second, const std::string &origin, const std::vector<std::string> &firing, bool isRuleChanged = false)
    {
        const PreparedRule rule(ruleWith(origin));
        const AlertStateUpdate update =
            advanceKeepingOrigin(rule, m_instances, found(rule, fromEpochMillis(second * 1'000), firing), m_config, isRuleChanged);
        m_instances = update.instances;
        QStringList transitions;
        for (const AlertTransition &each : update.transitions) {
            Labels labels = m_instances.at(each.labelsHash).labels;
            transitions.append(QString::fromStdString(labels[originLabel]) + u':' + nameOf(each.to));
        }
        transitions.sort();
        return transitions.join(u' ').toStdString();
    }

    static std::multiset<std::tuple<Labels, AlertState, TimePoint>> activeOf(const AlertInstances &instances)
    {
        std::multiset<std::tuple<Labels, AlertState, TimePoint>> active;
        for (const auto &[hash, one] : instances) {
            if (one.state != AlertState::Normal)
                active.emplace(withoutInternal(one.labels), one.state, one.since);
        }
        return active;
    }

    static qint64 notifiedChangesOf(const AlertStateUpdate &update)
    {
        return std::ranges::count_if(update.transitions, [](const AlertTransition &each) {
            return AlertInstance{.state = each.from}.isFiring() != AlertInstance{.state = each.to}.isFiring();
        });
    }

private Q_SLOTS:
    void init()
    {
        m_rule = loadRule();
        m_rule.otherSettings = R"({"missing_series_evals_to_resolve":1})";
        m_instances.clear();
        m_config = {};
        m_config.contactPoints = {{u"live"_s, {{.uid = u"live"_s}}}, {u"shadow"_s, {{.uid = u"shadow"_s, .isShadowed = true}}}};
        m_config.root.receiver = u"live"_s;
        m_config.root.routes.push_back({.receiver = u"shadow"_s, .matchers = {{originLabel, LabelMatcher::Operator::Equal, "trial1"}}});
    }

    void firingAlert_keepsItsOriginUntilItResolves()
    {
        m_rule.pendingFor = 10s;
        at(10, "import", {"a"});
        QCOMPARE(at(20, "import", {"a"}), "import:Alerting");
        QCOMPARE(at(30, "", {"a"}, true), "");
        QCOMPARE(at(40, "", {}), "import:Normal");
        QCOMPARE(at(50, "", {"a"}), ":Pending");
    }

    void pendingAlert_takesTheNewOriginAndKeepsItsTimer()
    {
        m_rule.pendingFor = 20s;
        at(10, "", {"a"});
        QCOMPARE(at(20, "import", {"a"}, true), ":Normal import:Pending");
        QCOMPARE(at(30, "import", {"a"}), "import:Alerting");
    }

    void withheldAlert_isSentWhenItsRuleLeavesShadowMode()
    {
        at(10, "trial1", {"a"});
        QCOMPARE(at(20, "", {"a"}, true), ":Alerting trial1:Normal");
    }

    void withheldAlert_continuesAfterThePromotion()
    {
        at(10, "trial1", {"a"});
        m_config.contactPoints.back().integrations.front().isShadowed = false;
        QCOMPARE(at(20, "", {"a"}, true), "");
    }

    void withheldAlert_continuesIfAllRoutesAreInShadowMode()
    {
        m_config.root.receiver = u"shadow"_s;
        at(10, "trial1", {"a"});
        QCOMPARE(at(20, "", {"a"}, true), "");
    }

    void liveAlert_staysLiveWhenItsRuleEntersShadowMode()
    {
        at(10, "", {"a"});
        QCOMPARE(at(20, "trial1", {"a", "b"}, true), "trial1:Alerting");
        QCOMPARE(at(30, "trial1", {"b"}), ":Normal");
    }

    /// However the origin changes, the stored alerts fire and resolve exactly as those of a rule without one.
    void anySequence_firesAndResolvesAsWithoutOrigins()
    {
        for (quint32 seed = 0; seed < 32; ++seed) {
            QRandomGenerator random(seed);
            m_rule.pendingFor = 10s * random.bounded(3);
            m_rule.keepFiringFor = 10s * random.bounded(3);
            m_rule.execErrState = static_cast<ExecErrState>(seed % 4);
            const std::array rules{PreparedRule(ruleWith("")), PreparedRule(ruleWith("import")), PreparedRule(ruleWith("other"))};
            AlertStateUpdate expected, actual;
            AlertInstances stored;
            for (TimePoint tick(10s); tick < TimePoint(400s); tick += 10s) {
                std::vector<std::string> firing{"a", "b", "c"};
                std::erase_if(firing, [&](const std::string &) { return random.bounded(3) == 0; });
                const bool fails = random.bounded(6) == 0;
                const auto outcomeOf = [&](const PreparedRule &rule) { return fails ? foundError(tick) : found(rule, tick, firing); };
                const PreparedRule &rule = rules.at(random.bounded(3u));
                expected = advance(rules[0], expected.instances, outcomeOf(rules[0]));
                actual = advanceKeepingOrigin(rule, actual.instances, outcomeOf(rule), m_config, false);
                for (const std::string &hash : actual.changed) {
                    stored[hash] = actual.instances.at(hash);
                    QCOMPARE(labelsHashOf(stored[hash].labels), hash);
                }
                QVERIFY2(activeOf(stored) == activeOf(expected.instances), qPrintable(u"seed %1"_s.arg(seed)));
                QCOMPARE(notifiedChangesOf(actual), notifiedChangesOf(expected));
            }
        }
    }
};

QTEST_GUILESS_MAIN(tst_OriginChange)
#include "tst_originchange.moc"
