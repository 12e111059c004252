# Previews and backtests of edits. Nothing here writes to the database.
mdash_add_feature(
    SERVICE notificationreplay.cpp historicalresults.cpp backtest.cpp
    ROUTES previewroutes.cpp backtestfeature.cpp)
