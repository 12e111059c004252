#include "shell/receipt.h"

#include "widgets/banner.h"

#include <QBoxLayout>
#include <QEvent>
#include <QGraphicsOpacityEffect>
#include <QPushButton>

namespace mdash::console {

Receipt::Receipt(QWidget *parent)
    : QWidget(parent), m_banner(new Banner(this)), m_opacity(new QGraphicsOpacityEffect(this)), m_fading(m_opacity, "opacity")
{
    auto *close = new QPushButton(tr("Close message"), m_banner);
    m_banner->layout()->addWidget(close);
    (new QVBoxLayout(this))->addWidget(m_banner);
    layout()->setContentsMargins({});
    setAutoFillBackground(true);
    setGraphicsEffect(m_opacity);
    m_reading.setSingleShot(true);
    m_reading.setInterval(std::chrono::seconds(10));
    m_fading.setStartValue(1.0);
    m_fading.setEndValue(0.0);
    m_fading.setDuration(400);
    connect(close, &QPushButton::clicked, this, &QWidget::hide);
    connect(m_banner, &Banner::actionTriggered, this, &Receipt::actionTriggered);
    connect(&m_reading, &QTimer::timeout, this, [this] {
        m_opacity->setEnabled(true);
        m_fading.start();
    });
    connect(&m_fading, &QAbstractAnimation::finished, this, &QWidget::hide);
    parent->installEventFilter(this);
    hide();
}

void Receipt::showSuccess(const QString &word, const QString &message)
{
    m_banner->showMessage(State::Ok, word, message);
    present(false);
}

void Receipt::showFailure(const QString &word, const QString &message, const QString &actionText)
{
    m_banner->showMessage(State::Down, word, message, actionText);
    present(true);
}

void Receipt::present(bool isFailure)
{
    m_isFailure = isFailure;
    m_fading.stop();
    m_opacity->setEnabled(false);
    isFailure ? m_reading.stop() : m_reading.start();
    show();
    raise();
    place();
}

void Receipt::place()
{
    constexpr int margin = 14;
    const int width = std::min(parentWidget()->width() - 2 * margin, fontMetrics().averageCharWidth() * 95);
    layout()->activate();
    resize(width, std::max(heightForWidth(width), minimumSizeHint().height()));
    move(margin, parentWidget()->height() - height() - margin);
}

bool Receipt::eventFilter(QObject *, QEvent *event)
{
    if (event->type() == QEvent::Resize && !isHidden())
        place();
    return false;
}

} // namespace mdash::console

#include "moc_receipt.cpp"
