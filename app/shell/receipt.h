#pragma once

#include <QPropertyAnimation>
#include <QTimer>
#include <QWidget>

class QGraphicsOpacityEffect;

namespace mdash::console {

class Banner;

/// The result of the user's last action. It floats over the lower left of its parent, so it takes no room from a page or its state.
class Receipt final : public QWidget
{
    Q_OBJECT

public:
    explicit Receipt(QWidget *parent);

    /// Fades after some seconds, because it may not remain true.
    void showSuccess(const QString &word, const QString &message);
    /// Stays until it is closed or the user opens another page.
    void showFailure(const QString &word, const QString &message, const QString &actionText = {});
    [[nodiscard]] bool hasFailure() const { return !isHidden() && m_isFailure; }

Q_SIGNALS:
    void actionTriggered();

protected:
    bool eventFilter(QObject *watched, QEvent *event) override;

private:
    void present(bool isFailure);
    void place();

    Banner *m_banner;
    QGraphicsOpacityEffect *m_opacity;
    QTimer m_reading;
    QPropertyAnimation m_fading;
    bool m_isFailure = false;
};

} // namespace mdash::console
