#pragma once

#include "models/keyedmodel.h"

#include <QLabel>

namespace mdash::console {

/// A short text after a state icon.
class StateLabel final : public QLabel
{
    Q_OBJECT

public:
    using QLabel::QLabel;

    void showMessage(State state, const QString &text);
    [[nodiscard]] QSize sizeHint() const override;
    [[nodiscard]] QSize minimumSizeHint() const override { return sizeHint(); }

protected:
    void paintEvent(QPaintEvent *event) override;

private:
    State m_state = State::None;
};

} // namespace mdash::console
