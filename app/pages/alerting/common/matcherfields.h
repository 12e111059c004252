#pragma once

#include "api/alerting/alertmanagerresponses.h"

#include <QWidget>

class QComboBox;
class QLineEdit;
class QVBoxLayout;

namespace mdash::console {

/// Label that every alert has. The UI shows the rule title instead.
inline const QString ruleUidLabel = QStringLiteral("__alert_rule_uid__");
/// Whether @p matcher selects the alerts of exactly one rule.
[[nodiscard]] bool namesOneRule(const ListedMatcher &matcher);

/// `=`, `!=`, `=~` or `!~`.
[[nodiscard]] QString matcherSignOf(const ListedMatcher &matcher);
[[nodiscard]] ListedMatcher listedMatcherOf(const QString &name, const QString &sign, const QString &value);
/// Returns matchers that select the alerts of one rule that have all of @p labels.
[[nodiscard]] std::vector<ListedMatcher> matchersOfInstance(const QString &ruleUid, const std::map<std::string, std::string> &labels);
/// Formats a matcher as `team=~"db|web"`, for display and for the `filter` query parameter.
[[nodiscard]] QString listedMatcherText(const ListedMatcher &matcher);

/// Editor with one row of fields per matcher or label.
class MatcherFields final : public QWidget
{
    Q_OBJECT

public:
    enum class Kind { Matchers, Labels };
    MatcherFields(Kind kind, QWidget *parent);

    /// An empty list shows one blank row.
    void setMatchers(const std::vector<ListedMatcher> &matchers);
    /// Rows without a label name are ignored.
    [[nodiscard]] std::vector<ListedMatcher> matchers() const;
    /// Returns the validation error, or an empty string if the input is valid.
    [[nodiscard]] QString problem() const;

Q_SIGNALS:
    void edited();

protected:
    void focusInEvent(QFocusEvent *event) override;

private:
    struct Line
    {
        QWidget *frame;
        QLineEdit *name;
        QComboBox *sign;
        QLineEdit *value;
    };

    void addLine(const ListedMatcher &matcher);
    void removeLine(QWidget *frame);

    const Kind m_kind;
    QVBoxLayout *m_layout;
    QWidget *m_add;
    std::vector<Line> m_lines;
};

} // namespace mdash::console
