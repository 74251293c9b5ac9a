ids: [cks/ships-log]
