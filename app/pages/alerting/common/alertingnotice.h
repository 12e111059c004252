#pragma once

#include "models/orders.h"

#include <QWidget>

#include <functional>

class QPushButton;

namespace mdash::console {

class Banner;

/// Asks before an act, or says what one did, in place; can be put away.
class AlertingNotice final : public QWidget
{
    Q_OBJECT

public:
    explicit AlertingNotice(QWidget *parent);

    /// Takes the focus to Cancel.
    void ask(const QString &impact, const QString &act, std::function<void()> run);
    /// In production the act waits until @p name is typed.
    void askToDestroy(const QString &question, const QString &impact, const QString &act, const QString &name, std::function<void()> run);
    void tell(State state, const QString &sentence, const QString &act = {}, std::function<void()> run = {});
    /// The first one; nothing if all went well.
    void tellFailure(const OrderResults &results);

private:
    Banner *m_banner;
    QPushButton *m_close;
    std::function<void()> m_run;
};

} // namespace mdash::console
