#pragma once

#include "models/writerequests.h"

#include <QWidget>

#include <functional>

class QPushButton;

namespace mdash::console {

class Banner;

/// A dismissible inline banner that confirms an action or shows its result.
class AlertingNotice final : public QWidget
{
    Q_OBJECT

public:
    explicit AlertingNotice(QWidget *parent);

    /// Moves the focus to Cancel.
    void confirm(const QString &impact, const QString &actionText, std::function<void()> run);
    /// On a production cluster, the user must type @p name to confirm.
    void confirmDestructive(const QString &prompt, const QString &impact, const QString &actionText, const QString &name,
                            std::function<void()> run);
    void showMessage(State state, const QString &message, const QString &actionText = {}, std::function<void()> run = {});
    /// Shows the first failure in @p results, if there is one.
    void showFailure(const BatchResults &results);

private:
    Banner *m_banner;
    QPushButton *m_close;
    std::function<void()> m_run;
};

} // namespace mdash::console
